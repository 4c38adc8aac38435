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
        commands.ask("leader <queue>", 1, words -> rabbit.leaderOf(words.get(0)).name());
        commands.ask("queue <queue>", 1, words -> Json.of(rabbit.queue(words.get(0))));
        commands.ask("messages <queue>", 1, words -> Json.of(rabbit.messages(words.get(0))));
        commands.ask("http <node>", 1, words -> rabbit.managementUrl(node(words.get(0))));
        commands.askWithMore("await recovered | empty <queue>", 1, this::await);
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
