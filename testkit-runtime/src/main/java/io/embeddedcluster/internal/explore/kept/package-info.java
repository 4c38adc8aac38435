/** Lets the runs of a worker share an application context. Start with {@code KeptContext}. Threading: the thread of the test. */
@NullMarked
package io.embeddedcluster.internal.explore.kept;

import org.jspecify.annotations.NullMarked;
