package io.embeddedcluster.redis.internal.launcher;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.NodeNames;
import io.embeddedcluster.internal.command.Quantities;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.internal.command.RequestFaultCommands;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisCommandFaults;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The commands of the stand-alone program. */
final class RedisCommands {

    private static final RequestChoices<RedisCommandFaults> CHOICES =
            RequestChoices.withSubjects(Map.of("key", RedisCommandFaults::key));

    private final RedisCluster redis;

    private RedisCommands(RedisCluster redis) {
        this.redis = redis;
    }

    /** {@return the commands that only Redis has} */
    static CommandTable of(RedisCluster redis) {
        CommandTable commands = new CommandTable("command");
        new RedisCommands(redis).addTo(commands);
        return commands;
    }

    private void addTo(CommandTable commands) {
        // Reference redis#commands-of-the-stand-alone-program: `master cart:1` | prints the master that has this key
        // Reference redis#commands-of-the-stand-alone-program: `slot cart:1` | prints the slot of this key
        // Reference redis#commands-of-the-stand-alone-program: `replicas redis-1` | prints the running replicas of this
        // master
        commands.ask("master <key>", 1, words -> redis.masterOf(words.get(0)).name());
        commands.ask("slot <key>", 1, words -> Integer.toString(redis.slotOf(words.get(0))));
        commands.ask(
                "replicas <node>",
                1,
                words -> redis.replicasOf(node(words.get(0))).stream()
                        .map(ClusterNode::name)
                        .collect(Collectors.joining(" ")));
        commands.askWithMore("await served | replicated | recovered | master <slot>", 1, this::await);
        new RequestFaultCommands(this::requests).addTo(commands);
        // Reference redis#commands-of-the-stand-alone-program: `answer <node> <command> <error>` | makes the node
        // answer this Redis command with this error
        // Reference redis#commands-of-the-stand-alone-program: `moved <node> <command> <key> <target>` | makes the node
        // redirect this Redis command for this key to the target node, with `MOVED`
        // Reference redis#commands-of-the-stand-alone-program: `freeze-topology redis-1` | makes this node keep
        // reporting the present topology, even after it changes
        // Reference redis#commands-of-the-stand-alone-program: `move-slot 42 redis-2` | begins to move this slot to
        // this master
        // Reference redis#commands-of-the-stand-alone-program: `fail-over redis-1` | lets a replica take over from this
        // master
        // Reference redis#commands-of-the-stand-alone-program: `lag-replica redis-4 2s` | delays the replication to
        // this replica by 2 s
        // Reference redis#commands-of-the-stand-alone-program: `evict lock:*` | evicts the keys that match this pattern
        commands.askWithText(
                "answer <node> <command> <error>",
                3,
                words -> requests(words.get(0), words.get(1), List.of())
                        .answer(words.get(2))
                        .description());
        commands.ask(
                "moved <node> <command> <key> <target>",
                4,
                words -> requests(words.get(0), words.get(1), List.of())
                        .key(words.get(2))
                        .answerMovedTo(node(words.get(3)))
                        .description());
        commands.ask(
                "freeze-topology <node>",
                1,
                words -> redis.faults().on(node(words.get(0))).freezeTopology().description());
        commands.ask(
                "move-slot <slot> <target>",
                2,
                words -> redis.faults()
                        .moveSlot(Quantities.count("slot", words.get(0), 0), node(words.get(1)))
                        .description());
        commands.ask(
                "evict <key>", 1, words -> redis.faults().evict(words.get(0)).description());
        commands.ask(
                "fail-over <master>",
                1,
                words -> redis.faults().failOver(node(words.get(0))).description());
        commands.ask(
                "lag-replica <replica> <time>",
                2,
                words -> redis.faults()
                        .lagReplica(node(words.get(0)), Quantities.time(words.get(1)))
                        .description());
    }

    // Reference redis#commands-of-the-stand-alone-program: `await served` | waits until clients can read and write all
    // keys
    // Reference redis#commands-of-the-stand-alone-program: `await replicated` | waits until each replica has all data
    // of its master
    // Reference redis#commands-of-the-stand-alone-program: `await recovered` | waits until the servers have recovered
    // from their faults
    // Reference redis#commands-of-the-stand-alone-program: `await master 42` | waits until a master serves the slot 42
    private String await(List<String> words) {
        CommandTable conditions = new CommandTable("condition");
        conditions.order("served", 0, none -> redis.await().isServed());
        conditions.order("replicated", 0, none -> redis.await().isFullyReplicated());
        conditions.order("recovered", 0, none -> redis.await().isRecovered());
        conditions.ask(
                "master <slot>",
                1,
                slot -> redis.await()
                        .slot(Quantities.count("slot", slot.get(0), 0))
                        .hasMaster()
                        .name());
        return conditions.run(String.join(" ", words));
    }

    private RedisCommandFaults requests(String node, String command, List<String> choices) {
        return CHOICES.apply(choices, redis.faults().on(node(node)).command(command));
    }

    private ClusterNode node(String name) {
        return NodeNames.find("node", name, redis.nodes());
    }
}
