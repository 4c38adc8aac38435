package io.embeddedcluster.rabbitmq.internal.launcher;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Json;
import io.embeddedcluster.internal.command.NodeNames;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.internal.command.RequestFaultCommands;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.RabbitNodeFaults;
import io.embeddedcluster.rabbitmq.RabbitRequest;
import io.embeddedcluster.rabbitmq.RabbitRequestFaults;
import java.util.List;
import java.util.Map;

/** The commands of the stand-alone program. */
final class RabbitCommands {

    private static final RequestChoices<RabbitRequestFaults> CHOICES = RequestChoices.withSubjects(
            Map.of("queue", RabbitRequestFaults::queue, "exchange", RabbitRequestFaults::exchange));

    private final RabbitCluster rabbit;

    private RabbitCommands(RabbitCluster rabbit) {
        this.rabbit = rabbit;
    }

    /** {@return the commands that only RabbitMQ has} */
    static CommandTable of(RabbitCluster rabbit) {
        CommandTable commands = new CommandTable("command");
        new RabbitCommands(rabbit).addTo(commands);
        return commands;
    }

    private void addTo(CommandTable commands) {
        // Reference rabbitmq#commands-of-the-stand-alone-program: `leader orders` | prints the leader of this queue
        // Reference rabbitmq#commands-of-the-stand-alone-program: `queue orders` | prints the state of this queue
        // Reference rabbitmq#commands-of-the-stand-alone-program: `messages orders` | prints the messages in this queue
        commands.ask("leader <queue>", 1, words -> rabbit.leaderOf(words.get(0)).name());
        commands.ask("queue <queue>", 1, words -> Json.of(rabbit.queue(words.get(0))));
        commands.ask("messages <queue>", 1, words -> Json.of(rabbit.messages(words.get(0))));
        // Reference rabbitmq#commands-of-the-stand-alone-program: `http rabbit-2` | prints the URL of the management
        // API of this node
        commands.ask("http <node>", 1, words -> rabbit.managementUrl(node(words.get(0))));
        // Reference rabbitmq#commands-of-the-stand-alone-program: `await recovered` | waits until the cluster has
        // recovered from its faults
        // Reference rabbitmq#commands-of-the-stand-alone-program: `await empty orders` | waits until this queue is
        // empty
        commands.askWithMore("await recovered | empty <queue>", 1, this::await);
        // Reference rabbitmq#commands-of-the-stand-alone-program: `nack rabbit-1 once` | makes this node refuse one
        // published message
        // Reference rabbitmq#commands-of-the-stand-alone-program: `memory-alarm rabbit-1` | raises a memory alarm on
        // this node, which blocks publishers
        // Reference rabbitmq#commands-of-the-stand-alone-program: `disk-alarm rabbit-1` | raises a disk alarm on this
        // node, which blocks publishers
        new RequestFaultCommands(this::requests).addTo(commands);
        commands.askWithMore(
                "nack <node> [<choice>...]",
                1,
                words -> requests(words.get(0), "publish", words.subList(1, words.size()))
                        .nack()
                        .description());
        commands.ask(
                "memory-alarm <node>",
                1,
                words -> faults(words.get(0)).memoryAlarm().description());
        commands.ask(
                "disk-alarm <node>",
                1,
                words -> faults(words.get(0)).diskAlarm().description());
    }

    private String await(List<String> words) {
        CommandTable conditions = new CommandTable("condition");
        conditions.order("recovered", 0, none -> rabbit.await().isRecovered());
        conditions.order(
                "empty <queue>",
                1,
                name -> rabbit.await()
                        .until("queue " + name.get(0) + " is empty", () -> rabbit.messageCount(name.get(0)) == 0));
        return conditions.run(String.join(" ", words));
    }

    private RabbitRequestFaults requests(String node, String request, List<String> choices) {
        return CHOICES.apply(choices, faults(node).request(RequestChoices.kind(request, RabbitRequest.values())));
    }

    private RabbitNodeFaults faults(String node) {
        return rabbit.faults().on(node(node));
    }

    private ClusterNode node(String name) {
        return NodeNames.find("node", name, rabbit.nodes());
    }
}
