package io.embeddedcluster.rocketmq.internal.launcher;

import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Json;
import io.embeddedcluster.internal.command.NodeNames;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.internal.command.RequestFaultCommands;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.RocketMqRequest;
import io.embeddedcluster.rocketmq.RocketMqRequestFaults;
import io.embeddedcluster.rocketmq.RocketMqResult;
import java.util.List;
import java.util.Map;

/** The commands that only the program for RocketMQ has. */
record RocketMqCommands(RocketMqCluster rocket) {

    private static final RequestChoices<RocketMqRequestFaults> CHOICES = RequestChoices.withSubjects(
            Map.of("topic", RocketMqRequestFaults::topic, "group", RocketMqRequestFaults::group));

    CommandTable table() {
        CommandTable conditions = new CommandTable("condition");
        conditions.order("recovered", 0, none -> rocket.await().isRecovered());
        CommandTable commands = new CommandTable("command");
        // Reference rocketmq#commands-of-the-stand-alone-program: `master broker-a` | prints the master of this group
        // of brokers
        // Reference rocketmq#commands-of-the-stand-alone-program: `messages orders` | prints the messages of this topic
        // Reference rocketmq#commands-of-the-stand-alone-program: `dead-letters shipping` | prints the dead letters of
        // this consumer group
        commands.ask("master <group>", 1, words -> rocket.masterOf(words.get(0)).name());
        commands.ask("messages <topic>", 1, words -> Json.of(rocket.messages(words.get(0))));
        commands.ask("dead-letters <consumer-group>", 1, words -> Json.of(rocket.deadLetters(words.get(0))));
        // Reference rocketmq#commands-of-the-stand-alone-program: `await recovered` | waits until the cluster has
        // recovered from its faults
        commands.askWithMore("await recovered", 1, words -> conditions.run(String.join(" ", words)));
        new RequestFaultCommands(this::requests).addTo(commands);
        commands.askWithMore(
                "answer <node> <request> <result> [<choice>...]",
                3,
                words -> requests(words.get(0), words.get(1), words.subList(3, words.size()))
                        .answer(RequestChoices.constant("result", words.get(2), RocketMqResult.values()))
                        .description());
        return commands;
    }

    private RocketMqRequestFaults requests(String node, String request, List<String> choices) {
        return CHOICES.apply(
                choices,
                rocket.faults()
                        .on(NodeNames.find("node", node, rocket.nodes()))
                        .request(RequestChoices.kind(request, RocketMqRequest.values())));
    }
}
