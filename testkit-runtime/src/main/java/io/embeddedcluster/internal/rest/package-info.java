/** Knows when an application is at rest. Start with {@code Rest}. Threading: the thread of the test. */
@NullMarked
package io.embeddedcluster.internal.rest;

import org.jspecify.annotations.NullMarked;
