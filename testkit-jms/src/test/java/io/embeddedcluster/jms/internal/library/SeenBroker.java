package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Starts a broker without a node in front of it, and keeps what the broker reports. */
public final class SeenBroker implements BrokerListener {

    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final List<MessageStep> steps = new CopyOnWriteArrayList<>();
    private final List<QueueName> deleted = new CopyOnWriteArrayList<>();
    private volatile boolean canTakeOver;

    /** Starts a broker with the queue "orders". */
    public static SeenBroker start(LibraryBroker broker, Map<String, String> settings) {
        SeenBroker run = new SeenBroker();
        broker.start(
                new BrokerSpec("broker", 1, List.of("orders"), List.of(), settings, Map.of(), Optional.empty()), run);
        return run;
    }

    /** Waits until the broker serves. */
    public String address() throws Exception {
        return "127.0.0.1:" + port.get(1, TimeUnit.MINUTES);
    }

    /** {@return whether the broker can take over, and has not served yet} */
    public boolean isStandby() {
        return canTakeOver && !port.isDone();
    }

    public List<MessageStep> steps() {
        return steps;
    }

    public List<QueueName> deletedQueues() {
        return deleted;
    }

    @Override
    public void activated(int number) {
        port.complete(number);
    }

    @Override
    public void waiting(boolean canTakeOver) {
        this.canTakeOver = canTakeOver;
    }

    @Override
    public void failed(Throwable reason) {
        port.completeExceptionally(reason);
    }

    @Override
    public void step(MessageStep step) {
        steps.add(step);
    }

    @Override
    public void prepared(String xid, List<MessageStep> pending) {
        // Only the ledger keeps them for a later run.
    }

    @Override
    public List<MessageStep> recovered(String xid) {
        return List.of();
    }

    @Override
    public void deleted(QueueName queue) {
        deleted.add(queue);
    }
}
