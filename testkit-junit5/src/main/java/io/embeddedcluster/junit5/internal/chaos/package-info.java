/**
 * Finds the smallest schedule of faults with which a chaos test still fails. Entry class: {@link
 * io.embeddedcluster.junit5.internal.chaos.Shrinking}. Threading: the threads of JUnit.
 */
@NullMarked
package io.embeddedcluster.junit5.internal.chaos;

import org.jspecify.annotations.NullMarked;
