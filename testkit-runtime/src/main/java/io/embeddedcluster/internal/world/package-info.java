/** Joins the clusters of a test, and runs its links to other services. Entry: {@link io.embeddedcluster.internal.world.JoinedWorld}. */
@NullMarked
package io.embeddedcluster.internal.world;

import org.jspecify.annotations.NullMarked;
