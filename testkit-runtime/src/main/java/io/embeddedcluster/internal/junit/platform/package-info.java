/** Facts about JUnit's launcher, and about the build tool that calls it. */
@NullMarked
package io.embeddedcluster.internal.junit.platform;

import org.jspecify.annotations.NullMarked;
