package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One run of a Redis server on its host. */
public final class RedisNode implements NodeProgram {

    private final Host host;
    private final RedisServer server;
    private final NodeSetup setup;
    private long lastClientId;

    /** Makes a server that does not run yet. */
    public RedisNode(Host host, NodeSetup setup) {
        this.host = host;
        this.server = new RedisServer(host, setup);
        this.setup = setup;
    }

    @Override
    public void start() {
        server.start();
        server.sentinel.ifPresent(sentinel -> sentinel.start(setup.exit()));
        host.network().listen(this::accept);
    }

    private StreamHandler accept(Stream stream) {
        String peer = stream.peer();
        ClientState client = new ClientState(++lastClientId, peer.substring(peer.indexOf(' ') + 1));
        return new ClientConnection(host, server, stream, client, setup);
    }

    RedisServer server() {
        return server;
    }

    /** {@return whether clients find all data: the server has the data of its master, and its cluster serves all slots} */
    public boolean isReady() {
        return server.isReady();
    }

    /** {@return what this server does among the others} */
    public ServerRole role() {
        return server.role();
    }

    /**
     * Returns the master that owns a slot, in the opinion of this server. Without a cluster, this is the server itself or its master.
     *
     * @param ownAddress the address of this server, as {@code host:port}
     */
    public Optional<SlotOwner> ownerOf(int slot, String ownAddress) {
        return server.ownerOf(slot, ownAddress);
    }

    /** {@return the present answers of this member about the topology of its cluster} */
    public FrozenTopology.Picture picture() {
        Map<String, Reply> replies = new TreeMap<>();
        for (String subcommand : FrozenTopology.SUBCOMMANDS) {
            List<Bytes> request = List.of(Bytes.of("cluster"), Bytes.of(subcommand));
            replies.put(subcommand, server.runInside(new ClientState(0, ""), request));
        }
        return new FrozenTopology.Picture(replies);
    }

    /** Runs a command of an operator, which passes no connection. The reply can come later. */
    public RedisNode run(List<Bytes> request, Consumer<Reply> answer) {
        server.execute(new ClientState(0, ""), request, answer);
        return this;
    }

    /** {@return the keys of a request; the server need not run} */
    public List<RequestSubject> subjects(List<Bytes> request) {
        return server.subjects(request);
    }

    /** Lets the short-lived keys expire that the clients with these addresses have changed last, while the edge had rules. Returns their number. */
    public int endLeases(Predicate<String> addresses) {
        return server.endLeases(addresses);
    }

    /** Evicts some keys of a master as far as the policy allows it, and returns their number. */
    public long evict(Predicate<Bytes> keys) {
        return server.evict(keys);
    }

    /** {@return the answers for a check} */
    public Inspection inspection() {
        return server.inspection();
    }

    @Override
    public void paused() {
        server.cluster().ifPresent(ClusterMember::paused);
    }

    @Override
    public void resumed() {
        server.cluster().ifPresent(ClusterMember::resumed);
    }

    @Override
    public void shutdown(Runnable done) {
        server.pause.set(Pause.Reason.SHUTDOWN, !setup.settings().text("save").isEmpty());
        server.copies()
                .snapshots()
                .saveIfConfigured(() -> server.copies().file().close(done));
    }
}
