package io.embeddedcluster.zeromq.internal.launcher;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Quantities;
import io.embeddedcluster.internal.command.RequestChoices;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.ZeroMqMessageFaults;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The commands that only the program for ZeroMQ has, such as {@code drop-message client->feed once}. */
record ZeroMqCommands(ZeroMqLink link) {

    private static final RequestChoices<ZeroMqMessageFaults> CHOICES =
            RequestChoices.withSubjects(Map.of("topic", ZeroMqMessageFaults::topic));

    CommandTable table() {
        CommandTable commands = new CommandTable("command");
        // Reference zeromq#commands-of-the-stand-alone-program: `summary` | counts the messages that have passed the
        // proxy
        // Reference zeromq#commands-of-the-stand-alone-program: `check-strictly` | fails for a lost, doubled or
        // reordered message. It needs `start --history`. The usual command `check` tests only a system's guarantees.
        // ZeroMQ gives none, so the program refuses `check`
        commands.ask("summary", 0, words -> link.summary());
        // Reference zeromq#commands-of-the-stand-alone-program: `drop-message feed->client topic=gold once` | drops one
        // message with the topic `gold`
        add(commands, "drop-message", ZeroMqMessageFaults::drop);
        // Reference zeromq#commands-of-the-stand-alone-program: `duplicate-message feed->client once` | delivers one
        // message twice
        // Reference zeromq#commands-of-the-stand-alone-program: `cut-message feed->client once` | delivers half of one
        // message, and closes the connection
        // Reference zeromq#commands-of-the-stand-alone-program: `delay-message feed->client 2s once` | delays one
        // message by 2 s
        add(commands, "duplicate-message", ZeroMqMessageFaults::duplicate);
        add(commands, "cut-message", ZeroMqMessageFaults::cut);
        commands.askWithMore(
                "delay-message <link> <time> [<choice>...]",
                2,
                words -> select(words, 2).delay(Quantities.time(words.get(1))).description());
        return commands;
    }

    private void add(CommandTable commands, String verb, Function<ZeroMqMessageFaults, Fault> fault) {
        commands.askWithMore(
                verb + " <link> [<choice>...]",
                1,
                words -> fault.apply(select(words, 1)).description());
    }

    private ZeroMqMessageFaults select(List<String> words, int firstChoiceIndex) {
        return CHOICES.apply(words.subList(firstChoiceIndex, words.size()), over(words.get(0)));
    }

    // Reference zeromq#commands-of-the-stand-alone-program: For the messages to the socket that binds, write
    // `client->feed` in a command.
    /** The sockets that connect are the clients, and the name of the link stands for the socket that binds. */
    private ZeroMqMessageFaults over(String arrow) {
        ZeroMqMessageFaults both = link.faults().message();
        String name = link.name();
        List<String> arrows = List.of("client->" + name, name + "->client", "client<->" + name, name + "<->client");
        return switch (arrows.indexOf(arrow)) {
            case 0 -> both.toBinder();
            case 1 -> both.fromBinder();
            case 2, 3 -> both;
            default -> throw new IllegalArgumentException("link: " + arrow + " (expected: one of " + arrows + ")");
        };
    }
}
