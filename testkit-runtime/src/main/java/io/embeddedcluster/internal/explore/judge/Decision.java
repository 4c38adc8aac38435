package io.embeddedcluster.internal.explore.judge;

/** The answer of the {@link Judge}: a result, or the run that the judge needs next. */
public sealed interface Decision permits Result, Experiment {}
