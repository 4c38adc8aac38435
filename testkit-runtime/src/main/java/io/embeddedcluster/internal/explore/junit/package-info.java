/** Explores the tests of JUnit, and executes their runs. The extension enters through {@code JunitExplorer}. Threading: any thread of JUnit. */
@NullMarked
package io.embeddedcluster.internal.explore.junit;

import org.jspecify.annotations.NullMarked;
