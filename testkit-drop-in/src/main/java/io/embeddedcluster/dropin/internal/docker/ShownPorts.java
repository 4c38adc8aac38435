package io.embeddedcluster.dropin.internal.docker;

import com.google.gson.JsonObject;
import io.embeddedcluster.dropin.internal.image.BrokerPorts;
import io.embeddedcluster.dropin.internal.image.DatabaseImage;
import io.embeddedcluster.dropin.internal.image.Images;
import io.embeddedcluster.dropin.internal.served.ForwardedPort;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.OwnPorts;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.jvm.SkippedTime;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.setup.ContainerDatabase;
import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Our ports in front of the published ports of one container in Docker. Threading: any thread. */
final class ShownPorts {
    private final RealDocker docker;
    private final Optional<ContainerSpec> spec;
    private final Map<Integer, Optional<String>> addresses = new HashMap<>();
    private final List<Runnable> closings = new ArrayList<>();

    /** @param spec empty if this JVM has not created the container */
    ShownPorts(RealDocker docker, Optional<ContainerSpec> spec) {
        this.docker = docker;
        this.spec = spec;
    }

    /** Changes one binding of an inspection. The first call for a port opens our port. */
    synchronized void replace(int port, JsonObject binding) {
        String published = binding.get("HostPort").getAsString();
        if (published.matches("[1-9]\\d*")) {
            addresses
                    .computeIfAbsent(port, first -> open(port, docker.address(published)))
                    .ifPresent(address -> binding.addProperty("HostPort", Integer.toString(HostPort.portOf(address))));
        }
    }

    // Reference drop-in#links-to-brokers-in-docker: a singleton container, which all classes share | An exploration
    // does not restart this container between the runs of a test. So the broker keeps the data of earlier runs
    private Optional<String> open(int port, String server) {
        closings.add(OwnPorts.addAnyContainer(Relay.resolveUpstream(server)));
        Optional<String> link =
                spec.flatMap(known -> linkDatabase(known, port, server).or(() -> linkBroker(known, port, server)));
        if (spec.filter(known -> Images.isReaper(known.image()) || (link.isPresent() && known.hasOnlyOwnData()))
                .isPresent()) {
            // Each worker has its own container, so the runs do not share this server.
            SkippedTime.ownServer(HostPort.portOf(server));
            closings.add(OwnPorts.addContainer(Relay.resolveUpstream(server)));
        }
        return link.or(() -> docker.isRelayed() ? Optional.of(relay(port, server)) : Optional.empty());
    }

    private String relay(int port, String server) {
        ForwardedPort relay =
                new ForwardedPort(spec.map(known -> known.ports().get(port)).orElse(0));
        closings.add(relay::close);
        relay.leadTo(Optional.of(server));
        return relay.address();
    }

    // Reference drop-in#links-to-brokers-in-docker: The setting `embeddedcluster.explore=true` turns the proxies on. If
    // you [inject faults yourself](../drop-in.md#add-faults), or explore a single test with `@ExploreTest`, turn them
    // on with `embeddedcluster.dropIn.links=true`.
    // Reference drop-in#links-to-brokers-in-docker: Some releases of Redis and Valkey [stay in
    // Docker](#containers-that-run-in-docker), because the testkit supports them only in part. If a container stays
    // there for this reason alone, it gets a proxy without any setting.
    // Reference drop-in#links-to-brokers-in-docker: possible faults | The testkit can disturb requests and connections,
    // and kill your application. It cannot kill the broker, fail it over, or read its data
    /** An image that only its release has sent to Docker keeps its faults in an ordinary build. */
    private Optional<String> linkBroker(ContainerSpec known, int port, String server) {
        if (!Settings.linksBrokers()
                .orElseGet(() -> Settings.isSwitchOn()
                        || (docker.isLocal()
                                && Images.differs(known.image())
                                && !known.hasNetwork()
                                && !known.image().isAmong(Settings.dockerImages())))) {
            return Optional.empty();
        }
        return BrokerPorts.link(known.image(), known.variables(), port, server)
                .filter(any -> mayLink(known, obstacle(known, port)))
                .map(protocol -> {
                    RunningCluster link = protocol.open(server, Settings.seed());
                    Served.needSetting(link, Settings.LINKS_ON);
                    closings.addAll(List.of(Served.add(link, link), () -> Served.close(link)));
                    return link.nodes().get(0).address();
                });
    }

    // Reference drop-in#databases: If you have Docker, the images `postgres`, `mysql`, `mariadb`, `postgis/postgis`,
    // `pgvector/pgvector`, `timescale/timescaledb` and `debezium/postgres` run there. The testkit puts [a
    // proxy](../databases.md) in front of them.
    // Reference drop-in#databases: To inject faults, the testkit needs a proxy in front of the database. A container
    // with a fixed port or with [TLS](databases.md#tls) gets no proxy. If Docker runs on another host, a database gets
    // a proxy only if you [turn on the proxies for brokers](#links-to-brokers-in-docker) too.
    private Optional<String> linkDatabase(ContainerSpec known, int port, String server) {
        return DatabaseImage.of(known.image())
                .filter(kind -> kind.port() == port && Settings.linksDatabases())
                .filter(kind -> mayLink(
                        known,
                        obstacle(known, port)
                                .or(() -> Optional.of("its command names TLS")
                                        .filter(any -> String.join(" ", known.command())
                                                .matches(".*(ssl|secure.transport).*")))))
                .map(kind -> {
                    Login admin = kind.admin(
                            server,
                            name -> Optional.ofNullable(known.variables().get(name)));
                    ContainerDatabase link = ContainerDatabase.inDocker(admin, known.hasOnlyOwnData(), Settings.seed());
                    closings.add(() -> Served.close(link));
                    return link.address();
                });
    }

    // Reference drop-in#links-to-brokers-in-docker: a container with a fixed host port | The testkit puts no proxy in
    // front of this port, so no fault hits its connections
    private Optional<String> obstacle(ContainerSpec known, int port) {
        return !docker.isLocal()
                ? Optional.of("Docker runs on the host " + docker.host())
                : Optional.of("it does not publish " + port + " at a random port")
                        .filter(any -> !Objects.equals(known.ports().get(port), 0));
    }

    private static boolean mayLink(ContainerSpec known, Optional<String> obstacle) {
        Served.announce(known.image()
                + obstacle.map(reason -> " gets no link, because " + reason + ".")
                        .orElse(" runs in Docker, behind a link."));
        return obstacle.isEmpty();
    }

    /** Closes our ports. The next inspection of the running container opens new ports. */
    synchronized void close() {
        closings.forEach(Runnable::run);
        closings.clear();
        addresses.clear();
    }
}
