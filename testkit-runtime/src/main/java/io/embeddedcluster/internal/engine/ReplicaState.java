package io.embeddedcluster.internal.engine;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * How a system answers questions about one set of replicas. No answer waits for an election.
 *
 * @param name the set in words, as in {@code queue orders}
 * @param leader gives the name of the node that leads and serves at present
 * @param catchUp gives a new condition for each wait: each replica runs, follows the leader, and has all data that the leader had at first
 */
public record ReplicaState(String name, Supplier<Optional<String>> leader, Supplier<BooleanSupplier> catchUp) {}
