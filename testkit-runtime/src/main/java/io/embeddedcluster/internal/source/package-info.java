/**
 * Separates the code of a test from the code of its project and from libraries. Start with {@link io.embeddedcluster.internal.source.TestCode}.
 * Threading: any thread.
 */
@NullMarked
package io.embeddedcluster.internal.source;

import org.jspecify.annotations.NullMarked;
