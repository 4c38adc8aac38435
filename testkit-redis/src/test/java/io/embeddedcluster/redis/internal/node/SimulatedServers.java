package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.NodeCrash;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.effect.EffectReader;
import io.embeddedcluster.redis.internal.history.DataHistory;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Servers in virtual time, and a client that calls them without a network. */
final class SimulatedServers {

    final SimulatedWorld world;
    final WriteLedger ledger = new WriteLedger();
    private final Map<String, String> parameters;
    private final Map<NodeName, RedisNode> running = new TreeMap<>();
    private final Map<NodeName, Disk> disks = new TreeMap<>();

    /** @param parameters for the configuration of each server */
    SimulatedServers(long seed, int count, Map<String, String> parameters) {
        this.world = new SimulatedWorld(seed);
        this.parameters = parameters;
        for (int id = 1; id <= count; id++) {
            world.add(name(id));
        }
    }

    static NodeName name(int id) {
        return NodeName.of("redis", id);
    }

    int port(int id) {
        return world.machine(name(id)).port();
    }

    void start(int id) {
        world.machine(name(id)).boot(host -> {
            NodeSetup setup = new NodeSetup(
                    new Settings(parameters),
                    this::find,
                    reason -> {
                        kill(id);
                        return new NodeCrash(reason);
                    },
                    ledger);
            RedisNode node = new RedisNode(host, setup);
            node.start();
            running.put(name(id), node);
            disks.put(name(id), host.disk());
        });
        world.runUntil(() -> isRunning(id), Duration.ofSeconds(1));
    }

    private Optional<NodeName> find(String host, int port) {
        return running.keySet().stream()
                .filter(name -> world.machine(name).port() == port)
                .findFirst();
    }

    boolean isRunning(int id) {
        return running.containsKey(name(id));
    }

    Optional<RedisNode> running(NodeName name) {
        return Optional.ofNullable(running.get(name));
    }

    List<NodeName> runningNames() {
        return List.copyOf(running.keySet());
    }

    /** Cuts the end of the newest file of a running server, as a bug would do it. */
    void cutFile(int id, int bytes) {
        Disk disk = disks.get(name(id));
        List<String> increments = disk.list("appendonlydir/incr.");
        DiskFile newest = disk.open(increments.get(increments.size() - 1));
        newest.truncate(newest.length() - bytes);
    }

    void kill(int id) {
        running.remove(name(id));
        world.machine(name(id)).crash();
    }

    void powerLoss(int id) {
        running.remove(name(id));
        world.machine(name(id)).powerLoss();
    }

    /** Sends a request to a running server. The answer comes at once, later, or never. */
    void ask(int id, String request, Consumer<Reply> answer) {
        RedisServer server = server(id);
        ClientState client = new ClientState(1, "client");
        server.execute(client, Call.command((Object[]) request.split(" ", -1)), reply -> {
            server.replied(client, !(reply instanceof Reply.Failure));
            answer.accept(reply);
        });
    }

    /** Sends a request that changes the role of a server, or anything else whose reply does not matter. */
    void tell(int id, String request) {
        ask(id, request, reply -> {});
    }

    RedisServer server(int id) {
        return Optional.ofNullable(running.get(name(id))).orElseThrow().server();
    }

    /** {@return the commands that make the data of a server, in an order that depends only on the data} */
    Set<String> data(int id) {
        List<ByteBuffer> pieces = new ArrayList<>();
        server(id).copies().snapshot(pieces::add);
        return pieces.stream()
                .flatMap(piece -> read(piece).stream())
                .flatMap(List::stream)
                .map(effect -> effect.database() + " " + text(effect.command()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a command as text. Each server has its own order for the members of a set and the fields of a hash. A replica does not learn when a
     * consumer reads its pending entries again.
     */
    private static String text(List<Bytes> command) {
        Stream<String> words = command.stream().map(Bytes::text);
        boolean isUnordered = command.get(0).isWord("sadd") || command.get(0).isWord("hset");
        return (isUnordered ? words.sorted() : words)
                .collect(Collectors.joining(" "))
                .replaceAll("TIME \\d+ RETRYCOUNT \\d+ ", "");
    }

    /** {@return the effects that a server with an append-only file has written since its first start} */
    List<List<Effect>> effects(int id) {
        DiskFile file = disks.get(name(id)).open("appendonlydir/incr.000000001");
        return read(file.read(0, (int) file.length()));
    }

    private static List<List<Effect>> read(ByteBuffer bytes) {
        EffectReader reader = new EffectReader(0);
        reader.add(bytes);
        List<List<Effect>> effects = new ArrayList<>();
        try {
            Optional<List<Effect>> group = reader.next();
            while (group.isPresent()) {
                if (!DataHistory.isMark(group.get())) {
                    effects.add(group.get());
                }
                group = reader.next();
            }
        } catch (RequestException damage) {
            throw new IllegalStateException(damage);
        }
        return effects;
    }
}
