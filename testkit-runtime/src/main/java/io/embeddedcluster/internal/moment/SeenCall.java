package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.source.Caller;
import java.io.Serializable;
import java.util.List;

/**
 * An {@link Occurrence} as plain data.
 *
 * @param steps the name of the request with each subject, without the client
 * @param system the first node of the cluster or link
 * @param client the id of the client, or else its connection
 * @param peer the connection
 * @param application empty if the client belongs to no instance, like the instance
 */
public record SeenCall(
        List<StepName> steps,
        List<RequestSubject> subjects,
        RequestRole role,
        FaultType.Side side,
        Caller caller,
        Target target,
        String system,
        String client,
        String peer,
        String application,
        String instance)
        implements Serializable {

    /** The target of a call. */
    public enum Target {
        SERVER,
        /** A link that only connects the clients. */
        PEER,
        /** No node sees an effect, or the start of an application. */
        NO_NODE
    }
}
