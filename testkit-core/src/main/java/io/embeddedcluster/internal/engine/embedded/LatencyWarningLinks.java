package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.live.FabricLinks;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.time.Duration;
import java.util.Collection;

/**
 * Links that log a warning if a test adds a latency that can end the ZooKeeper sessions of the brokers. Sessions are short here, because
 * tests must be fast. So even a latency that does no harm in production can end them.
 *
 * <p>Threading: any thread but an event loop.
 */
final class LatencyWarningLinks extends FabricLinks {

    private static final Log LOGGER = Log.of(LatencyWarningLinks.class);

    /** A ping with its answer, or a new connection, takes at most this many latencies. */
    private static final int LATENCIES_IN_SESSION = 4;

    private final EmbeddedNodes running;

    LatencyWarningLinks(EmbeddedNodes running) {
        super(running.live());
        this.running = running;
    }

    @Override
    public InjectedFault disturb(Collection<LinkName> links, String description, Toxic toxic, double share) {
        if (toxic instanceof Toxic.Latency latency && links.stream().anyMatch(this::isOfQuorum)) {
            warnIfSessionsEnd(description, latency.latency().plus(latency.jitter()));
        }
        return super.disturb(links, description, toxic, share);
    }

    private boolean isOfQuorum(LinkName link) {
        return running.quorum().stream()
                .map(slot -> slot.name().value())
                .anyMatch(name -> name.equals(link.from()) || name.equals(link.to()));
    }

    private void warnIfSessionsEnd(String description, Duration latency) {
        Duration needed = latency.multipliedBy(LATENCIES_IN_SESSION);
        Duration timeout =
                running.brokers().isEmpty() ? needed : running.settings().sessionTimeout();
        if (needed.compareTo(timeout) > 0) {
            LOGGER.warn(
                    "{}: brokers may lose their sessions in the quorum, and so their leaderships, because {}={}. To prevent this,"
                            + " set it to {} or more",
                    description,
                    BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT,
                    timeout.toMillis(),
                    needed.toMillis());
        }
    }
}
