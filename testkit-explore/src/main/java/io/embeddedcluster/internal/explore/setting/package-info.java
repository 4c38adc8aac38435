/** The user's settings and accepted finds. Start with {@code ExplorationSpec}. */
@NullMarked
package io.embeddedcluster.internal.explore.setting;

import org.jspecify.annotations.NullMarked;
