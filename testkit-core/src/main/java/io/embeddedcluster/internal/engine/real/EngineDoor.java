package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The way on which the testkit itself reaches a broker, past all faults. It is closed while the broker misses the news of the controllers,
 * so that the testkit asks another broker.
 *
 * <p>Threading: the event loop of the node.
 */
final class EngineDoor {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final Host host;
    private final ServerAddress.Ports ports;
    private final ControllerNews news;
    private final List<JoinedStreams> connections = new ArrayList<>();

    EngineDoor(Host host, ServerAddress.Ports ports, ControllerNews news) {
        this.host = host;
        this.ports = ports;
        this.news = news;
    }

    void open() {
        host.network().listen(ports.advertised(), this::accept);
        check();
    }

    private StreamHandler accept(Stream stream) {
        JoinedStreams connection = JoinedStreams.join(
                stream, handler -> host.network().connect(LiveNodes.ADDRESS, ports.process(), handler));
        connections.add(connection);
        endIfOutdated();
        return connection;
    }

    private void check() {
        endIfOutdated();
        connections.removeIf(connection -> !connection.isOpen());
        host.timers().schedule(CHECK_INTERVAL, this::check);
    }

    private void endIfOutdated() {
        if (news.isMissedBy(host.name())) {
            connections.forEach(JoinedStreams::reset);
        }
    }
}
