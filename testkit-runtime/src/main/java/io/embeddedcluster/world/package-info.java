/** What all systems have in common: the {@link io.embeddedcluster.world.World} of a test, and the handle of a cluster of any system. */
@NullMarked
package io.embeddedcluster.world;

import org.jspecify.annotations.NullMarked;
