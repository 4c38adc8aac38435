/**
 * All that only an exploration needs. {@code Exploration} runs the steps of one exploration, and {@code CaseStory} runs the steps of one case.
 * A case passes the packages {@code plan}, {@code run}, {@code record}, {@code judge}, {@code confirm} and {@code explain}, in this order.
 *
 * <p>Code outside of this tree may use only {@code JunitExplorer} and {@code ProgramExplorer}.
 */
@NullMarked
package io.embeddedcluster.internal.explore;

import org.jspecify.annotations.NullMarked;
