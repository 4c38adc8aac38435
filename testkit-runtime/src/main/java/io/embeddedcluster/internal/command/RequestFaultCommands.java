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
        // Reference programs#faults-of-requests: `drop-request <node> <request> [<choice>...]` | drops the request
        // before the node sees it
        add(commands, "drop-request", RequestFaults::dropRequest);
        // Reference programs#faults-of-requests: `hold-request <node> <request> [<choice>...]` | holds the request back
        // until the fault ends
        add(commands, "hold-request", RequestFaults::hold);
        // Reference programs#faults-of-requests: `lose-request <node> <request> [<choice>...]` | resets the connection,
        // and does not serve the request
        add(commands, "lose-request", RequestFaults::loseRequest);
        // Reference programs#faults-of-requests: `deliver-twice <node> <request> [<choice>...]` | serves the request
        // twice
        add(commands, "deliver-twice", RequestFaults::deliverTwice);
        // Reference programs#faults-of-requests: `drop-response <node> <request> [<choice>...]` | serves the request,
        // but never answers it
        add(commands, "drop-response", RequestFaults::dropResponse);
        // Reference programs#faults-of-requests: `lose-answer <node> <request> [<choice>...]` | serves the request, and
        // resets the connection instead of answering
        add(commands, "lose-answer", RequestFaults::loseAnswer);
        // Reference programs#faults-of-requests: `close-after <node> <request> [<choice>...]` | serves the request, and
        // closes the connection instead of answering
        add(commands, "close-after", RequestFaults::closeAfter);
        // Reference programs#faults-of-requests: `crash <node> <request> [<choice>...]` | kills the node instead of
        // serving the request
        add(commands, "crash", RequestFaults::crash);
        // Reference programs#faults-of-requests: `serve-and-crash <node> <request> [<choice>...]` | serves the request,
        // and kills the node instead of answering
        add(commands, "serve-and-crash", RequestFaults::serveAndCrash);
        // Reference programs#faults-of-requests: `delay-request <node> <request> <time> [<choice>...]` | serves the
        // request after this time
        add(commands, "delay-request", "<time>", (chosen, word) -> chosen.delayRequest(Quantities.time(word)));
        // Reference programs#faults-of-requests: `delay-response <node> <request> <time> [<choice>...]` | serves the
        // request, and answers it after this time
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
