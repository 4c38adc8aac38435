/** Carries out the verdicts of the edge for every server. Threading: the event loop of a node. */
@NullMarked
package io.embeddedcluster.internal.passage;

import org.jspecify.annotations.NullMarked;
