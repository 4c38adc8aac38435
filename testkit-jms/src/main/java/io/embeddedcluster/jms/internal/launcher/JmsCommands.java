package io.embeddedcluster.jms.internal.launcher;

import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Json;
import io.embeddedcluster.internal.command.NodeNames;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.internal.command.RequestFaultCommands;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.JmsRequestFaults;
import java.util.List;
import java.util.Map;

/** The commands that only the program for JMS brokers has. */
record JmsCommands(JmsCluster jms) {

    private static final RequestChoices<JmsRequestFaults> CHOICES =
            RequestChoices.withSubjects(Map.of("queue", JmsRequestFaults::queue, "topic", JmsRequestFaults::topic));

    CommandTable table() {
        CommandTable commands = new CommandTable("command");
        // Reference jms#commands-of-the-stand-alone-program: `active` | prints the active broker
        // Reference jms#commands-of-the-stand-alone-program: `queues` | prints the queues
        // Reference jms#commands-of-the-stand-alone-program: `messages orders` | prints the messages in this queue
        commands.ask("active", 0, none -> jms.active().name());
        commands.ask("queues", 0, none -> Json.of(jms.queues()));
        commands.ask("messages <queue>", 1, words -> Json.of(jms.messages(words.get(0))));
        // Reference jms#commands-of-the-stand-alone-program: `await recovered` | waits until the cluster has recovered
        // from its faults
        // Reference jms#commands-of-the-stand-alone-program: `await empty orders` | waits until this queue is empty
        commands.askWithMore("await recovered | empty <queue>", 1, this::await);
        new RequestFaultCommands(this::requests).addTo(commands);
        return commands;
    }

    private String await(List<String> words) {
        CommandTable conditions = new CommandTable("condition");
        conditions.order("recovered", 0, none -> jms.await().isRecovered());
        conditions.order(
                "empty <queue>",
                1,
                name -> jms.await()
                        .until(
                                "queue " + name.get(0) + " is empty",
                                () -> jms.messages(name.get(0)).isEmpty()));
        return conditions.run(String.join(" ", words));
    }

    private JmsRequestFaults requests(String node, String request, List<String> choices) {
        return CHOICES.apply(
                choices,
                jms.faults()
                        .on(NodeNames.find("node", node, jms.brokers()))
                        .request(RequestChoices.kind(request, JmsRequest.values())));
    }
}
