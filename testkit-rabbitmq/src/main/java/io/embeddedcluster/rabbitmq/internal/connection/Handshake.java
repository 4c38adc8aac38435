package io.embeddedcluster.rabbitmq.internal.connection;

import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way from the first byte of a client to an open connection. If a client fails before it has logged in, RabbitMQ mostly says nothing, and closes
 * the socket after three seconds.
 *
 * @spec https://www.rabbitmq.com/docs/connections#lifecycle Connection lifecycle
 */
final class Handshake {

    static final int HEADER_BYTES = 8;

    private static final int LEAST_OLD_FRAME_BYTES = 4_096;
    private static final String AMQP_0_9_1 = "AMQP\0\0\11\1";
    private static final String AMQP_1_0_WITH_SASL = "AMQP\3\1\0\0";
    private static final List<String> CAPABILITIES = List.of(
            "publisher_confirms",
            "exchange_exchange_bindings",
            "basic.nack",
            "consumer_cancel_notify",
            "connection.blocked",
            "consumer_priorities",
            "authentication_failure_close",
            "per_consumer_qos",
            "direct_reply_to");

    /**
     * The result of a handshake.
     *
     * @param name that the client has given its connection, or an empty string
     */
    record Agreement(Login login, String name, ClientMethod.StartOk client, ClientMethod.TuneOk limits) {

        boolean clientCan(String capability) {
            return can(client, capability);
        }
    }

    private final NodeParts node;
    private final Wire wire;
    private ClientMethod.@Nullable StartOk client;
    private ClientMethod.@Nullable TuneOk limits;
    private String user = "";

    Handshake(NodeParts node, Wire wire) {
        this.node = node;
        this.wire = wire;
    }

    private static boolean can(ClientMethod.StartOk client, String capability) {
        return client.properties().fields().get("capabilities") instanceof Table all && all.isTrue(capability);
    }

    /** Answers the protocol header, and returns whether the client speaks AMQP 0-9-1. */
    boolean greet(ByteBuffer bytes) {
        String header = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
        if (header.equals(AMQP_0_9_1) || header.equals("AMQP\1\1\0\11")) {
            wire.write(
                    0, new ServerMethod.Start(properties(), isOld() ? "AMQPLAIN PLAIN" : "ANONYMOUS AMQPLAIN PLAIN"));
            return true;
        }
        // Reference rabbitmq#answers: a client of AMQP 1.0 | is served | is refused
        boolean isOnePointZero = header.startsWith("AMQP") && header.endsWith("\1\0\0");
        node.host()
                .journal()
                .record(
                        "protocol-refused",
                        "peer=" + wire.stream().peer() + " reason="
                                + (isOnePointZero
                                        ? "the client speaks AMQP 1.0 (expected: AMQP 0-9-1; from Spring Boot 4.2 on, spring-boot-starter-rabbitmq instead of spring-boot-starter-amqp)"
                                        : "the client has sent " + Text.erlang(bytes)
                                                + " (expected: the header of AMQP 0-9-1)"));
        boolean isNear = header.startsWith("AMQP\0\0") && header.charAt(6) >= 9;
        wire.stream()
                .send(StandardCharsets.ISO_8859_1.encode(isOnePointZero || isNear ? AMQP_0_9_1 : AMQP_1_0_WITH_SASL));
        return false;
    }

    /** RabbitMQ 3.13 has no anonymous login, and takes smaller frames. */
    private boolean isOld() {
        return node.config().release() == RabbitRelease.V3_13;
    }

    private Table properties() {
        Map<String, FieldValue> capabilities = new LinkedHashMap<>();
        CAPABILITIES.forEach(name -> capabilities.put(name, new FieldValue.Flag(true)));
        return Table.EMPTY
                .with("capabilities", new Table(capabilities))
                .with("cluster_name", node.clusterName())
                .with("copyright", "")
                .with("information", "A node of the Embedded Cluster Testkit")
                .with("platform", "Java")
                .with("product", "RabbitMQ")
                .with("version", node.config().release().version());
    }

    /** {@return whether the client gets this error, or only the end of its socket} */
    boolean tellsOf(AmqpException error) {
        return limits != null
                || (client != null
                        && error.code() == ReplyCode.ACCESS_REFUSED
                        && can(client, "authentication_failure_close"));
    }

    /** Takes the next method, and returns the agreement after the last method. */
    Optional<Agreement> take(ClientMethod method) {
        if (client == null && method instanceof ClientMethod.StartOk start) {
            client = start;
            logIn(start);
            wire.write(
                    0,
                    new ServerMethod.Tune(
                            node.config().channelMax(),
                            node.config().frameMaxBytes(),
                            node.config().heartbeatSeconds()));
        } else if (client != null && limits == null && method instanceof ClientMethod.TuneOk chosen) {
            requireWithin(
                    "frame_max",
                    chosen.frameMaxBytes(),
                    isOld() ? LEAST_OLD_FRAME_BYTES : RabbitConfig.LEAST_FRAME_BYTES,
                    node.config().frameMaxBytes());
            requireWithin("channel_max", chosen.channelMax(), 1, node.config().channelMax());
            limits = chosen;
            wire.limitFrames((int) chosen.frameMaxBytes());
        } else if (client != null && limits != null && method instanceof ClientMethod.Open open) {
            return Optional.of(open(open.virtualHost(), client, limits));
        } else {
            throw ReplyCode.CHANNEL_ERROR.because("unexpected method in connection state "
                    + (client == null ? "starting" : limits == null ? "tuning" : "opening"));
        }
        return Optional.empty();
    }

    private void logIn(ClientMethod.StartOk start) {
        List<String> credentials = credentials(start);
        user = credentials.get(0);
        if (node.topology()
                .user(user)
                .filter(known -> known.hasPassword(credentials.get(1)))
                .isEmpty()) {
            throw ReplyCode.ACCESS_REFUSED.because("Login was refused using authentication mechanism "
                    + start.mechanism() + ". For details see the broker logfile.");
        }
    }

    // Reference rabbitmq#missing-features: Clients log in with a password. The nodes do not ask for client
    // certificates, and have no OAuth.
    /** {@return the name and the password} */
    private List<String> credentials(ClientMethod.StartOk start) {
        List<String> both = switch (start.mechanism()) {
            case "PLAIN" -> {
                byte[] response = new byte[start.response().remaining()];
                start.response().duplicate().get(response);
                List<String> parts = List.of(Text.of(response).split("\0", -1));
                // The first part would name another user to act as.
                yield parts.get(0).isEmpty() ? parts.subList(1, parts.size()) : List.<String>of();
            }
            case "AMQPLAIN" -> {
                Table table = Table.read(new FieldReader(start.response()));
                yield List.of("LOGIN", "PASSWORD").stream()
                        .flatMap(name -> table.text(name).stream())
                        .toList();
            }
            default -> {
                if (isOld() || !start.mechanism().equals("ANONYMOUS")) {
                    throw ReplyCode.COMMAND_INVALID.because(
                            "unknown authentication mechanism '" + start.mechanism() + "'");
                }
                yield List.of("guest", "guest");
            }
        };
        if (both.size() != 2) {
            throw ReplyCode.SYNTAX_ERROR.because("the response of " + start.mechanism() + " is invalid");
        }
        return both;
    }

    /** 0 means no limit, and so more than any limit. */
    private static void requireWithin(String name, long chosen, int least, int most) {
        if (chosen == 0 ? most != 0 : chosen < least || (most != 0 && chosen > most)) {
            throw ReplyCode.NOT_ALLOWED.because(
                    "negotiated " + name + " = " + chosen + " (expected: " + least + " to " + most + ")");
        }
    }

    private Agreement open(String virtualHost, ClientMethod.StartOk start, ClientMethod.TuneOk chosen) {
        VirtualHost host = node.topology()
                .virtualHost(virtualHost)
                .orElseThrow(() -> ReplyCode.NOT_ALLOWED.because("vhost " + virtualHost + " not found"));
        if (host.permission(user, Optional.empty()).isEmpty()) {
            throw ReplyCode.NOT_ALLOWED.because(
                    "access to vhost '" + virtualHost + "' refused for user '" + user + "'");
        }
        wire.write(0, ServerMethod.Fixed.CONNECTION_OPEN_OK);
        String name = start.properties().text("connection_name").orElse("");

        return new Agreement(
                new Login(node.ids().next(), user, virtualHost, name.isEmpty() ? wire.peerAddress() : name, false),
                name,
                start,
                chosen);
    }
}
