package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.engine.CatchUp;
import io.embeddedcluster.internal.engine.InjectedFault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The state of the quorum nodes, and the sessions of their clients. Threading: any thread but an event loop. */
public interface Ensemble {

    /** {@return the node id of the quorum node that leads and serves; empty if there is none} */
    OptionalInt leader();

    /** {@return the last zxid of the leader and of each member; empty unless each member serves under this leader} */
    Optional<CatchUp.Positions> positions();

    /** {@return the tree of znodes as text, from the quorum node with the newest state; empty if no quorum node answers} */
    Optional<String> znodes();

    /** {@return the open sessions, sorted by id; an empty list if no quorum node answers} */
    List<SessionState> sessions();

    /** {@return one session; empty if it is not open} */
    Optional<SessionState> session(long id);

    /** {@return the node id of the server to which the client of a session is connected; empty if the client is not connected} */
    OptionalInt serverOf(long session);

    /** {@return the client of a session; empty if the client is not connected} */
    Optional<SessionClient> client(long session);

    /**
     * Asks the leader to end a session.
     *
     * @return whether the session is over on all servers that serve
     */
    boolean expire(long session);

    /**
     * Resets the connection of a session.
     *
     * @return whether the session had a connection
     */
    boolean disconnect(long session);

    /** Stops all data between the client of a session and all servers, until the caller ends the returned fault. */
    InjectedFault hold(long session);

    /** Makes all servers but one refuse the client of a session, until {@link #admitAnywhere} is called. */
    void admitOnlyAt(long session, int node);

    /** Makes all servers accept the client of a session again. */
    void admitAnywhere(long session);
}
