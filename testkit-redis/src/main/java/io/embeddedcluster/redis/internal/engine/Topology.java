package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.slots.SlotRange;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out which server has which role. Each method asks the servers that run and are not paused. The first server has the number 1.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class Topology {

    private final List<Server> servers;

    private final Sentinels sentinels;

    /** A server or a sentinel of any engine. Its answers are empty if it is down or paused. */
    @FunctionalInterface
    public interface Node {

        /** {@return the reply to a command of an operator, which no fault of clients hits; empty if the node ends meanwhile} */
        Optional<Reply> run(List<Bytes> request);
    }

    /** A node with data. */
    public interface Server extends Node {

        /** {@return the node of the server} */
        NodeSlot<?> slot();

        /** {@return what the server does among the others} */
        Optional<ServerRole> role();

        /** {@return the master of a slot, in the opinion of this server} */
        Optional<SlotOwner> ownerOf(int number);

        /** {@return the port to which another server sends the keys of {@code MIGRATE}} */
        default int migrationPort() {
            return slot().address().getPort();
        }

        /** {@return the port at which a replica copies this server} */
        default int replicationPort() {
            return slot().address().getPort();
        }

        /** {@return the address for clients} */
        default String address() {
            return slot().address().getHostString() + ":" + slot().address().getPort();
        }
    }

    /** Makes the topology of these servers. */
    public Topology(List<Server> servers, Sentinels sentinels) {
        this.servers = servers;
        this.sentinels = sentinels;
    }

    /** {@return the sentinels, which can be none} */
    public Sentinels sentinels() {
        return sentinels;
    }

    /** {@return the master in the opinion of the sentinels; empty if no sentinel answers} */
    Optional<NodeName> chosenMaster() {
        return sentinels
                .master()
                .flatMap(this::numberOf)
                .map(number -> server(number).slot().name());
    }

    /** {@return the server with this number} */
    public Server server(int number) {
        return servers.get(number - 1);
    }

    /** {@return the number of the master that owns a slot; without a cluster, of the master that the sentinels or the first server name} */
    public Optional<Integer> masterOfSlot(int slot) {
        return sentinels
                .master()
                .or(() -> servers.stream()
                        .flatMap(server -> server.ownerOf(slot).stream())
                        .max(Comparator.comparingLong(SlotOwner::configEpoch))
                        .map(SlotOwner::address))
                .flatMap(this::numberOf);
    }

    /** {@return the numbers of the servers that copy the master at this address} */
    public List<Integer> replicasOf(String address) {
        return replicasOf(address, roles());
    }

    private static List<Integer> replicasOf(String address, Map<Integer, ServerRole> roles) {
        return roles.entrySet().stream()
                .filter(entry -> entry.getValue().master().equals(Optional.of(address)))
                .map(Map.Entry::getKey)
                .toList();
    }

    public List<String> masters() {
        return roles().entrySet().stream()
                .filter(server -> server.getValue().master().isEmpty())
                .map(server -> servers.get(server.getKey() - 1).slot().name().value())
                .toList();
    }

    /** {@return whether a master serves a slot} */
    public boolean serves(int slot) {
        return servedSlots(roles()).get(slot);
    }

    /** {@return the number of the master that owns a slot, if this master serves the slot} */
    public Optional<Integer> servingMaster(int slot) {
        return masterOfSlot(slot)
                .filter(number -> server(number).role().stream()
                        .flatMap(role -> role.slots().stream())
                        .anyMatch(range -> range.from() <= slot && slot <= range.to()))
                .filter(number -> serves(slot));
    }

    /** {@return whether all slots have a master, and all running servers know it} */
    public boolean servesAllSlots() {
        Map<Integer, ServerRole> roles = roles();
        return servedSlots(roles).cardinality() == HashSlot.COUNT
                && roles.values().stream().allMatch(ServerRole::isOk);
    }

    private BitSet servedSlots(Map<Integer, ServerRole> roles) {
        BitSet served = new BitSet(HashSlot.COUNT);
        Optional<String> chosen = sentinels.master();
        roles.entrySet().stream()
                .filter(each -> chosen.stream()
                        .allMatch(
                                address -> address.equals(server(each.getKey()).address()) && sentinels.name(address)))
                .forEach(each -> each.getValue().slots().forEach(range -> served.set(range.from(), range.to() + 1)));
        return served;
    }

    /** {@return whether all servers run and have their data, and serve their keys} A wiped server has left its cluster, which may then stay down. */
    public boolean hasRecovered() {
        Map<Integer, ServerRole> roles = roles();
        return isFullyReplicated()
                && sentinels.watch(sentinels.master().orElse(""))
                && (roles.values().stream().allMatch(ServerRole::isOk)
                        || roles.values().stream()
                                .anyMatch(role -> role.master().isEmpty()
                                        && role.claimedSlots().isEmpty()));
    }

    /** {@return whether all servers run, and each replica has received all that its master had written when this method began} */
    public boolean isFullyReplicated() {
        Map<Integer, ServerRole> before = roles();
        Map<Integer, ServerRole> now = roles();
        return now.size() == servers.size()
                && !hasReplacedMaster(now)
                && sentinels.master().stream()
                        .allMatch(master -> replicasOf(master, now).size() == servers.size() - 1)
                && now.values().stream()
                        .allMatch(role -> role.hasData()
                                && (role.master().isEmpty()
                                        || role.offset() >= offset(role.master().get(), before)));
    }

    /** A master that was replaced still claims its slots until it hears of its successor. Then it becomes a replica that needs data. */
    private static boolean hasReplacedMaster(Map<Integer, ServerRole> roles) {
        BitSet claimed = new BitSet(HashSlot.COUNT);
        int claimCount = 0;
        for (ServerRole role : roles.values()) {
            for (SlotRange range : role.claimedSlots()) {
                claimed.set(range.from(), range.to() + 1);
                claimCount += range.to() + 1 - range.from();
            }
        }
        return claimCount > claimed.cardinality();
    }

    private long offset(String address, Map<Integer, ServerRole> roles) {
        return numberOf(address).map(roles::get).map(ServerRole::offset).orElse(Long.MAX_VALUE);
    }

    /** {@return the masters with their slots and replicas, one line for each, which begins with a line break} */
    public String describe() {
        Map<Integer, ServerRole> roles = roles();
        StringBuilder text = new StringBuilder();
        roles.forEach((number, role) -> {
            if (role.master().isEmpty()) {
                Server master = servers.get(number - 1);
                List<String> replicas = replicasOf(master.address(), roles).stream()
                        .map(replica -> servers.get(replica - 1).slot().name().value())
                        .toList();
                text.append("\n  master ")
                        .append(master.slot().name())
                        .append(" serves slots ")
                        .append(role.slots())
                        .append(", replicas ")
                        .append(replicas);
            }
        });
        return text.toString();
    }

    private Map<Integer, ServerRole> roles() {
        Map<Integer, ServerRole> roles = new TreeMap<>();
        for (int number = 1; number <= servers.size(); number++) {
            int key = number;
            servers.get(number - 1).role().ifPresent(role -> roles.put(key, role));
        }
        return roles;
    }

    private Optional<Integer> numberOf(String address) {
        for (int number = 1; number <= servers.size(); number++) {
            if (servers.get(number - 1).address().equals(address)) {
                return Optional.of(number);
            }
        }
        return Optional.empty();
    }
}
