package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.HostNames;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks the sentinels of either engine that run and are not paused. Threading: any thread but an event loop. */
public record Sentinels(List<? extends Topology.Node> nodes, String masterName) {

    /** {@return the address of the master with the highest epoch} */
    Optional<String> master() {
        return opinions().stream()
                .max(Comparator.comparingLong(SlotOwner::configEpoch))
                .map(SlotOwner::address);
    }

    /** {@return whether most of the sentinels that answer send clients to this server; also true if no sentinel answers} */
    boolean name(String address) {
        List<SlotOwner> opinions = opinions();
        return opinions.isEmpty()
                || 2
                                * opinions.stream()
                                        .filter(opinion -> opinion.address().equals(address))
                                        .count()
                        > opinions.size();
    }

    /** The address comes after the epoch, so it is never older than the epoch. */
    private List<SlotOwner> opinions() {
        return nodes.stream()
                .flatMap(node -> ask(node, "MASTER")
                        .flatMap(master -> ask(node, "GET-MASTER-ADDR-BY-NAME")
                                .map(address -> new SlotOwner(
                                        HostNames.resolved(String.join(":", Reply.words(address))),
                                        Long.parseLong(field(master, "config-epoch"))))))
                .toList();
    }

    /** {@return whether each sentinel knows this master, reaches all other nodes, and could begin a failover} */
    boolean watch(String masterAddress) {
        return nodes.stream()
                .allMatch(node -> ask(node, "MASTER")
                                .anyMatch(master -> field(master, "flags").equals("master")
                                        && field(master, "role-reported").equals("master")
                                        && masterAddress.endsWith(":" + field(master, "port")))
                        && areAll(
                                node,
                                "REPLICAS",
                                replica -> field(replica, "flags").equals("slave")
                                        && field(replica, "master-link-status").equals("ok"))
                        && areAll(
                                node,
                                "SENTINELS",
                                other -> field(other, "flags").equals("sentinel")));
    }

    private boolean areAll(Topology.Node node, String subcommand, Predicate<Reply> isGood) {
        return ask(node, subcommand).anyMatch(peers -> peers.elements().stream().allMatch(isGood));
    }

    /** {@return whether a sentinel has begun to promote a replica} */
    public boolean failOver() {
        return nodes.stream()
                .anyMatch(node -> node.run(Call.command("SENTINEL", "FAILOVER", masterName))
                        .equals(Optional.of(Reply.OK)));
    }

    private Stream<Reply.Many> ask(Topology.Node node, String subcommand) {
        return node.run(Call.command("SENTINEL", subcommand, masterName)).stream()
                .filter(Reply.Many.class::isInstance)
                .map(Reply.Many.class::cast);
    }

    private static String field(Reply peer, String name) {
        List<String> words = Reply.words(peer);
        return words.get(words.lastIndexOf(name) + 1);
    }
}
