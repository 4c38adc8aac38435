/**
 * Holds a test until its application is at rest. {@code TestWaits} sees the waits of the test, and {@code HeldTest} prolongs them.
 * Threading: the thread of the test.
 */
@NullMarked
package io.embeddedcluster.internal.explore.run.hold;

import org.jspecify.annotations.NullMarked;
