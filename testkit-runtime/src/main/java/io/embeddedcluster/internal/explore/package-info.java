/**
 * Explores a test: plans its cases from runs without faults, runs and judges each case, and reports the result. The entry class is {@code
 * Exploration}. The package does not know JUnit, so the stand-alone programs use it too.
 */
@NullMarked
package io.embeddedcluster.internal.explore;

import org.jspecify.annotations.NullMarked;
