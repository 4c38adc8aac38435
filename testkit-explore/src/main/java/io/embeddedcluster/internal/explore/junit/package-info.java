/** Explores the tests of JUnit, and executes their runs. The extension enters through {@code JunitEntry}. Threading: any thread of JUnit. */
@NullMarked
package io.embeddedcluster.internal.explore.junit;

import org.jspecify.annotations.NullMarked;
