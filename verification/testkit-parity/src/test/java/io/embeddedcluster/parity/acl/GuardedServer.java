package io.embeddedcluster.parity.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.parity.fixture.RealKraft;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;

/** A broker with an authorizer, ours or a real one, and a connection for each of its users. */
final class GuardedServer implements AutoCloseable {

    /** The super user. */
    static final String ADMIN = "admin";

    private static final String PASSWORD = "secret";
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"secret\"";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final AclBinding MARKER = new AclBinding(
            new ResourcePattern(ResourceType.DELEGATION_TOKEN, "marker", PatternType.LITERAL),
            new AccessControlEntry("User:marker", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));

    private final String address;
    private final Runnable stop;
    private final Admin admin;
    private final Map<String, Socket> connections = new TreeMap<>();

    private GuardedServer(String address, Runnable stop) {
        this.address = address;
        this.stop = stop;
        this.admin = Admin.create(adminProperties());
    }

    private static Map<String, String> configs(boolean allowsWithoutAcl) {
        Map<String, String> configs = new TreeMap<>(Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", Boolean.toString(allowsWithoutAcl),
                "super.users", "User:ANONYMOUS; User:admin", // the real broker does not log in to its controller
                "offsets.topic.num.partitions", "1",
                "quota.window.num", "101", // no usage expires during a test
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.num.partitions", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1"));
        List.of("num.partitions", "replication.factor", "min.isr")
                .forEach(name -> configs.put("share.coordinator.state.topic." + name, "1"));
        // A member that sends no heartbeats stays until the end of the test.
        List.of("session", "max.session").forEach(name -> configs.put("group.share." + name + ".timeout.ms", "900000"));
        return configs;
    }

    static GuardedServer ours(List<String> users, boolean allowsWithoutAcl) {
        ClusterBuilder builder =
                Cluster.builder().security(SecurityProtocol.SASL_PLAINTEXT).user(ADMIN, PASSWORD);
        users.forEach(user -> builder.user(user, PASSWORD));
        configs(allowsWithoutAcl).forEach(builder::brokerConfig);
        Cluster cluster = builder.start();
        return new GuardedServer(cluster.bootstrapServers(), cluster::close);
    }

    static GuardedServer real(Path directory, List<String> users, boolean allowsWithoutAcl) throws IOException {
        Map<String, String> configs = configs(allowsWithoutAcl);
        configs.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        configs.put("sasl.enabled.mechanisms", "PLAIN");
        configs.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        configs.put("inter.broker.listener.name", "PLAINTEXT");
        configs.put("group.consumer.assignment.interval.ms", "0");
        configs.put("group.consumer.heartbeat.interval.ms", "200");
        configs.put("group.consumer.min.heartbeat.interval.ms", "200");
        configs.put("group.streams.initial.rebalance.delay.ms", "0");
        configs.put(
                "listener.name.plaintext.plain.sasl.jaas.config",
                users.stream()
                        .map(user -> " user_" + user + "=\"secret\"")
                        .collect(Collectors.joining("", LOGIN + " user_admin=\"secret\"", ";")));
        RealKraft real = RealKraft.launch(directory, 1, List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), configs);
        return new GuardedServer(real.awaitAddresses(), real::close);
    }

    Properties adminProperties() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", address);
        properties.setProperty("security.protocol", "SASL_PLAINTEXT");
        properties.setProperty("sasl.mechanism", "PLAIN");
        properties.setProperty("sasl.jaas.config", LOGIN + ";");
        return properties;
    }

    Admin admin() {
        return admin;
    }

    /** Waits until the broker has all changes that its controller has confirmed. A real broker learns of them a little later. */
    void catchUp() throws Exception {
        admin.createAcls(List.of(MARKER)).all().get();
        await(
                "the broker has a new ACL",
                () -> !admin.describeAcls(MARKER.toFilter()).values().get().isEmpty());
        admin.deleteAcls(List.of(MARKER.toFilter())).all().get();
        await(
                "the broker has deleted an ACL",
                () -> admin.describeAcls(MARKER.toFilter()).values().get().isEmpty());
    }

    /** Repeats a question to the broker until the answer is yes. */
    static void await(String what, Callable<Boolean> question) {
        Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .atMost(LIMIT)
                .until(question);
    }

    /** Sends a request as a user, and returns the {@linkplain Answers answer}. */
    String ask(String user, ApiKeys api, int version, String fields) throws IOException {
        Socket socket = connections.get(user);
        if (socket == null) {
            socket = logIn(user);
            connections.put(user, socket);
        }
        try {
            return exchange(socket, api, (short) version, RequestText.parse(api, fields));
        } catch (EOFException e) {
            connections.remove(user).close();
            return "closed";
        }
    }

    /** Opens a new connection. */
    Socket logIn(String user) throws IOException {
        String[] parts = address.split(":", 2);
        Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]));
        socket.setSoTimeout((int) LIMIT.toMillis());
        exchange(
                socket,
                ApiKeys.SASL_HANDSHAKE,
                (short) 1,
                RequestText.parse(ApiKeys.SASL_HANDSHAKE, "mechanism:PLAIN"));
        byte[] token = ("\0" + user + "\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        assertThat(exchange(
                        socket,
                        ApiKeys.SASL_AUTHENTICATE,
                        (short) 2,
                        new SaslAuthenticateRequestData().setAuthBytes(token)))
                .isEqualTo("{error_code=NONE}");
        return socket;
    }

    private static String exchange(Socket socket, ApiKeys api, short version, ApiMessage body) throws IOException {
        return Answers.of(exchange(socket, "client", api, version, body));
    }

    /** Sends a request, and returns the whole response. */
    static Struct exchange(Socket socket, String clientId, ApiKeys api, int apiVersion, ApiMessage body)
            throws IOException {
        short version = (short) apiVersion;
        RequestHeader header = new RequestHeader(api, version, clientId, 7);
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        ByteBuffer content = MessageUtil.toByteBufferAccessor(body, version).buffer();
        int length = head.remaining() + content.remaining();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + length)
                        .putInt(length)
                        .put(head)
                        .put(content)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        ResponseHeader.parse(response, api.responseHeaderVersion(version));
        return api.messageType.responseSchemas()[version].read(response);
    }

    @Override
    public void close() throws IOException {
        admin.close();
        for (Socket socket : connections.values()) {
            socket.close();
        }
        stop.run();
    }
}
