/**
 * Connects an exploration with Spring, Testcontainers and the databases. Start with {@code Bridge}. The package knows no class of the
 * exploration. Threading: any thread but an event loop.
 */
@NullMarked
package io.embeddedcluster.internal.bridge;

import org.jspecify.annotations.NullMarked;
