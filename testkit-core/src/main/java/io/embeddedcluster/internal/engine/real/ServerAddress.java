package io.embeddedcluster.internal.engine.real;

/**
 * The ports of one server, all on 127.0.0.1. A broker has three listeners. A controller has one listener for all three purposes.
 *
 * @param clients the ports for the clients of a broker
 * @param peers the ports for other servers
 * @param engine the ports at which the testkit itself reaches a broker
 */
record ServerAddress(Ports clients, Ports peers, Ports engine) {

    /**
     * The two ports of one listener.
     *
     * @param advertised the port to which others connect; the testkit listens there
     * @param process the port at which the server process listens; only the testkit connects to it
     */
    record Ports(int advertised, int process) {}
}
