package io.embeddedcluster.zeromq.internal.launcher;

import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.zeromq.ZeroMq;
import io.embeddedcluster.zeromq.ZeroMqLink;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that describe the ZeroMQ link of a program. */
@Command(name = "zeromq", description = "A link between ZeroMQ sockets.")
public final class ZeroMqOptions implements LaunchedSystem {

    @Option(
            names = "--name",
            paramLabel = "<word>",
            description = "The name of the link in commands and keys; feed by default.")
    private String name = "feed";

    @Option(
            names = "--bound-endpoint",
            paramLabel = "<tcp://host:port>",
            description = "The endpoint of the socket that binds; a free endpoint by default.")
    private String boundEndpoint = "";

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "The port for the sockets that connect; any free port by default.")
    private int port;

    // Reference zeromq#commands-of-the-stand-alone-program: The option `--bound-endpoint` of `start` names the endpoint
    // that one of your sockets binds. `--port` names the port of the proxy, to which your other sockets connect.
    @Override
    public Launched start(long seed, boolean hasHistory) {
        ZeroMqLink link = ZeroMq.start(name, boundEndpoint, port, seed);
        if (hasHistory) {
            link.history().start();
        }
        String key = "zeromq." + name;
        return new Launched(
                link,
                List.of(key + "=" + link.endpoint(), key + ".bind=" + link.boundEndpoint()),
                new ZeroMqCommands(link).table());
    }
}
