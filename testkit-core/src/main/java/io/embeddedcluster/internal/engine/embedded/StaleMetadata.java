package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Lets brokers describe the cluster as it was at the beginning of the fault. It fires at each outdated answer. Threading: any thread. */
final class StaleMetadata implements InjectedFault {

    private final Predicate<String> clientIds;
    private final AtomicLong firings = new AtomicLong();
    private volatile boolean isOver;

    /** @param clientIds selects the clients that get the old metadata */
    StaleMetadata(Predicate<String> clientIds) {
        this.clientIds = clientIds;
    }

    /** Makes a broker keep its present metadata. Does nothing if the broker is down or paused. Not on an event loop. */
    void begin(NodeSlot<BrokerProgram> broker) {
        Optional<Boolean> unusedAnswer = broker.ask("keep its metadata", program -> {
            program.node().shownMetadata().add(new Kept(program.node().image()));
            return true;
        });
    }

    @Override
    public long timesFired() {
        return firings.get();
    }

    @Override
    public Optional<String> whyNotReached() {
        return Optional.of(
                "No client has asked these brokers for metadata after a change of the cluster. A broker must run when the fault begins.");
    }

    @Override
    public void end() {
        isOver = true;
    }

    private final class Kept implements ShownMetadata.Lag {

        private final MetadataImage old;

        Kept(MetadataImage old) {
            this.old = old;
        }

        @Override
        public boolean isOver() {
            return isOver;
        }

        @Override
        public MetadataImage show(String clientId, MetadataImage newer) {
            if (!clientIds.test(clientId) || old.equals(newer)) {
                return newer;
            }
            firings.incrementAndGet();
            return old;
        }
    }
}
