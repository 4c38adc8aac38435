package io.embeddedcluster.parity.reconfig;

import java.io.IOException;

/** Several servers, of which some are members of an ensemble. Their ids start at 1. */
interface Ensemble extends AutoCloseable {

    /** {@return the address of a server for clients, as {@code host:port}} */
    String address(int id);

    /** {@return the argument of {@code reconfig} that makes a server a voting member} */
    String line(int id);

    /** Starts another server, which follows the leader but is not a member. Returns its id. */
    int add() throws Exception;

    /** Stops a server. */
    void stop(int id) throws Exception;

    /** Starts a stopped server. Returns false if the server has stopped by itself instead of serving clients. */
    boolean start(int id) throws Exception;

    @Override
    void close() throws IOException;
}
