package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;

/**
 * Names the same call of a test in each run.
 *
 * @param place the lines of the test that lead to the call
 * @param number of the call among the calls at this place, from 1
 */
public record CallId(String place, int number) implements Serializable {}
