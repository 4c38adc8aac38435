/** Explores a test: plans its cases from runs without faults, runs and judges each case, and reports the result. */
@NullMarked
package io.embeddedcluster.internal.junit.explore;

import org.jspecify.annotations.NullMarked;
