/** The explorations of one JVM share their time and their finds. */
@NullMarked
package io.embeddedcluster.internal.explore.suite;

import org.jspecify.annotations.NullMarked;
