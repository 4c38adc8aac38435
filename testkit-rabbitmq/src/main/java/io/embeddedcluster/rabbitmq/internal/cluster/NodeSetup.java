package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.rabbitmq.internal.message.MessageWatcher;
import io.embeddedcluster.rabbitmq.internal.message.Promises;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A node gets these parts from its cluster at each start.
 *
 * @param number from 1
 * @param raisedAlarms the alarms that faults have raised at this node
 * @param history the operations of all clients
 * @param crash ends the node, and returns the error that the caller must throw
 */
public record NodeSetup(
        int number,
        int nodeCount,
        RabbitConfig config,
        MessageWatcher watcher,
        Promises promises,
        Supplier<Set<Alarm>> raisedAlarms,
        PlainRecording history,
        Function<String, NodeCrash> crash) {}
