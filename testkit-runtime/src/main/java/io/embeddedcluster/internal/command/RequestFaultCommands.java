package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Commands for faults that affect the requests of clients, such as {@code drop-response broker-1 produce once}. */
public final class RequestFaultCommands {

    /** Selects requests. */
    public interface Requests {

        /**
         * Returns the requests that a command names.
         *
         * @param choices the words after the name of the request, such as {@code once}
         * @throws IllegalArgumentException if there is no such node, request or choice
         */
        RequestFaults<?> select(String node, String request, List<String> choices);
    }

    private final Requests requests;

    /** Creates the commands for the requests of one system. */
    public RequestFaultCommands(Requests requests) {
        this.requests = requests;
    }

    /** Adds the commands that every system has to the table. */
    public void addTo(CommandTable commands) {
        add(commands, "drop-request", RequestFaults::dropRequest);
        add(commands, "hold-request", RequestFaults::hold);
        add(commands, "lose-request", RequestFaults::loseRequest);
        add(commands, "deliver-twice", RequestFaults::deliverTwice);
        add(commands, "drop-response", RequestFaults::dropResponse);
        add(commands, "lose-answer", RequestFaults::loseAnswer);
        add(commands, "close-after", RequestFaults::closeAfter);
        add(commands, "crash", RequestFaults::crash);
        add(commands, "serve-and-crash", RequestFaults::serveAndCrash);
        add(commands, "delay-request", "<time>", (chosen, word) -> chosen.delayRequest(Quantities.time(word)));
        add(commands, "delay-response", "<time>", (chosen, word) -> chosen.delayResponse(Quantities.time(word)));
    }

    private void add(CommandTable commands, String verb, Function<RequestFaults<?>, Fault> fault) {
        commands.askWithMore(
                verb + " <node> <request> [<choice>...]",
                2,
                words -> fault.apply(requests.select(words.get(0), words.get(1), words.subList(2, words.size())))
                        .description());
    }

    /**
     * Adds a command with one more argument.
     *
     * @param detail the name of the argument, such as {@code <time>}
     */
    public void add(
            CommandTable commands, String verb, String detail, BiFunction<RequestFaults<?>, String, Fault> fault) {
        commands.askWithMore(
                verb + " <node> <request> " + detail + " [<choice>...]",
                3,
                words -> fault.apply(
                                requests.select(words.get(0), words.get(1), words.subList(3, words.size())),
                                words.get(2))
                        .description());
    }
}
