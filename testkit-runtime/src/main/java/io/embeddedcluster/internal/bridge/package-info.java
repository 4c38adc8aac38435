/**
 * Connects the module {@code testkit-explore} with the JUnit extension, the programs, Spring, Testcontainers and the databases. Start with
 * {@code Explorer} and {@code Bridge}. Threading: any thread but an event loop.
 */
@NullMarked
package io.embeddedcluster.internal.bridge;

import org.jspecify.annotations.NullMarked;
