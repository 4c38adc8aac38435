/**
 * Compares the testkit with other projects. {@link io.embeddedcluster.benchmark.Benchmark} runs each row with each peer in a new JVM, in
 * several rounds.
 *
 * <p>A peer has a class in {@code peer} and a class path in the folder {@code peers}. A row has a class in {@code row},
 * or a JUnit test in the folder {@code applications}.
 */
@NullMarked
package io.embeddedcluster.benchmark;

import org.jspecify.annotations.NullMarked;
