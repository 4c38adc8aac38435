/**
 * A small example of a system that is built on {@code testkit-runtime}: three nodes that replicate a map, with the commands {@code PUT} and
 * {@code GET}.
 */
@NullMarked
package io.embeddedcluster.toy;

import org.jspecify.annotations.NullMarked;
