/** Runs a test under schedules of faults, and shrinks a schedule that fails. Entry: {@link io.embeddedcluster.internal.junit.chaos.ChaosTemplate}. */
@NullMarked
package io.embeddedcluster.internal.junit.chaos;

import org.jspecify.annotations.NullMarked;
