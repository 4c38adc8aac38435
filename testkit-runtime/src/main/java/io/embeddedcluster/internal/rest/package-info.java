/** Lets a test judge when its application is at rest. {@code Rest} knows when this is, {@code TestWaits} sees the waits of the test, and {@code HeldTest} prolongs them. Threading: the thread of the test. */
@NullMarked
package io.embeddedcluster.internal.rest;

import org.jspecify.annotations.NullMarked;
