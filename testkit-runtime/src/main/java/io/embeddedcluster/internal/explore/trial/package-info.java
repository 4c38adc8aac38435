/** One execution of a test, and the facts that it leaves for its record. Start with {@code FailedTest}. Threading: the thread of the test. */
@NullMarked
package io.embeddedcluster.internal.explore.trial;

import org.jspecify.annotations.NullMarked;
