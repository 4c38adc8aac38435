package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.process.Frames;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.engine.Topology;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.slots.SlotRange;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyFrames;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks one real server directly, past all faults. Threading: any thread but an event loop. */
record RealServer(NodeSlot<RealServerNode> slot, ServerPorts ports, ServerPlan plan, PortTranslation translation)
        implements Topology.Server {

    private static final int ANSWER_MILLIS = 5_000;

    /** The columns of {@code CLUSTER NODES}. */
    private static final int ADDRESS = 1;

    private static final int FLAGS = 2;
    private static final int EPOCH = 6;
    private static final int FIRST_SLOTS = 8;

    /** {@return the reply with the ports for clients; empty if the server is down or paused, or ends meanwhile} */
    Optional<String> ask(String... request) {
        return send(Stream.of(request).map(Bytes::of).toList())
                .map(reply -> translation.forClient(
                        StandardCharsets.UTF_8.decode(reply).toString()));
    }

    @Override
    public Optional<Reply> run(List<Bytes> request) {
        return send(request)
                .map(reply -> ports.isSentinel() ? translation.forClient(reply) : reply)
                .map(ReplyFrames::parse);
    }

    /** The announced port accepts only replicas and the cluster bus. */
    @Override
    public int migrationPort() {
        return ports.process();
    }

    @Override
    public int replicationPort() {
        return ports.announced();
    }

    private Optional<ByteBuffer> send(List<Bytes> request) {
        if (!ProcessNodes.isReady(slot)) {
            return Optional.empty();
        }
        try (Socket socket = new Socket(InetAddress.getAllByName(LiveNodes.ADDRESS)[0], ports.process())) {
            socket.setSoTimeout(ANSWER_MILLIS);
            List<String> login =
                    ports.isSentinel() ? plan.sentinels().password().stream().toList() : plan.operatorLogin();
            if (!login.isEmpty()) {
                exchange(
                        socket,
                        Stream.concat(Stream.of("AUTH"), login.stream())
                                .map(Bytes::of)
                                .toList());
            }
            List<Bytes> renamed = new ArrayList<>(request);
            renamed.set(
                    0,
                    Bytes.of(ServerFiles.renamedCommands(plan)
                            .nameOf(request.get(0).text())));
            return Optional.of(exchange(socket, ports.isSentinel() ? request : renamed));
        } catch (IOException hasEnded) {
            return Optional.empty();
        }
    }

    private static ByteBuffer exchange(Socket socket, List<Bytes> request) throws IOException {
        Channels.newChannel(socket.getOutputStream()).write(RedisConversation.encode(request));
        Frames replies = new ReplyFrames();
        byte[] piece = new byte[8_192];
        for (int length = socket.getInputStream().read(piece);
                length >= 0;
                length = socket.getInputStream().read(piece)) {
            replies.add(ByteBuffer.wrap(piece, 0, length));
            Optional<ByteBuffer> reply = replies.next();
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        throw new EOFException();
    }

    private static String field(String info, String name) {
        return Information.read(info).getOrDefault(name, "");
    }

    @Override
    public Optional<ServerRole> role() {
        return ask("INFO", "replication", "persistence")
                .filter(info -> !info.startsWith("-"))
                .map(info -> {
                    boolean isMaster = field(info, "role").equals("master");
                    boolean isLoaded = field(info, "loading").equals("0");
                    boolean isOk = isLoaded
                            && (!plan.isCluster()
                                    || field(ask("CLUSTER", "INFO").orElse(""), "cluster_state")
                                            .equals("ok"));
                    List<SlotRange> claimed = nodes().filter(
                                    node -> node.get(FLAGS).contains("myself"))
                            .flatMap(RealServer::slots)
                            .toList();
                    return new ServerRole(
                            isMaster
                                    ? Optional.empty()
                                    : Optional.of(field(info, "master_host") + ":" + field(info, "master_port")),
                            isLoaded
                                    && (isMaster
                                            || field(info, "master_link_status").equals("up")),
                            Long.parseLong(field(info, isMaster ? "master_repl_offset" : "slave_repl_offset")),
                            isOk,
                            !isMaster || !isOk ? List.of() : plan.isCluster() ? claimed : List.of(SlotRange.ALL),
                            claimed);
                });
    }

    @Override
    public Optional<SlotOwner> ownerOf(int number) {
        if (!plan.isCluster()) {
            return role().map(role -> new SlotOwner(role.master().orElse(address()), 0));
        }
        return nodes().filter(node -> slots(node).anyMatch(range -> range.from() <= number && number <= range.to()))
                .findFirst()
                .map(node -> new SlotOwner(node.get(ADDRESS).split("@", 2)[0], Long.parseLong(node.get(EPOCH))));
    }

    private Stream<List<String>> nodes() {
        return !plan.isCluster()
                ? Stream.empty()
                : ask("CLUSTER", "NODES").stream()
                        .flatMap(String::lines)
                        .filter(line -> line.contains("@"))
                        .map(line -> List.of(line.split(" ", -1)));
    }

    /** Leaves out the slots that are moving, which stand in square brackets. */
    private static Stream<SlotRange> slots(List<String> node) {
        return node.stream()
                .skip(FIRST_SLOTS)
                .filter(range -> !range.startsWith("["))
                .map(range -> range.split("-", 2))
                .map(ends -> new SlotRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])));
    }
}
