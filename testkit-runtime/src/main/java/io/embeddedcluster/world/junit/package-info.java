/** The annotations of JUnit Jupiter that work for every system. */
@NullMarked
package io.embeddedcluster.world.junit;

import org.jspecify.annotations.NullMarked;
