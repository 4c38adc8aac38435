/**
 * All that only an exploration needs. {@code Exploration} runs the steps of one exploration, and {@code CaseStory} runs the steps of one case.
 * A case passes the packages {@code plan}, {@code run}, {@code record}, {@code judge}, {@code confirm} and {@code explain}, in this order.
 *
 * <p>Other modules enter only through {@code service.ExplorerService}.
 */
@NullMarked
package io.embeddedcluster.internal.explore;

import org.jspecify.annotations.NullMarked;
