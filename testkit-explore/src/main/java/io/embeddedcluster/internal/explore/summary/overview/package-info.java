/**
 * One page that lists all explorations of a build with their finds and their coverage, and the same list as the summary of a job of GitHub
 * Actions. Start with {@code Overview}.
 *
 * <p>Threading: any thread but an event loop. The JVMs of one build share the files through locks.
 */
@NullMarked
package io.embeddedcluster.internal.explore.summary.overview;

import org.jspecify.annotations.NullMarked;
