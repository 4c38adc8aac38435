/** Lets the runs of a worker share an application context. Start with {@code KeptContextRunner}. Threading: the thread of the test. */
@NullMarked
package io.embeddedcluster.internal.explore.run.kept;

import org.jspecify.annotations.NullMarked;
