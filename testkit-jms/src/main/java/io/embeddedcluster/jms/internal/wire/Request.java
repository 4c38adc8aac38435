package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One request of a client, in any protocol. */
final class Request {

    final RequestKind kind;
    final boolean wantsAnswer;
    final SortedSet<RequestSubject> subjects = new TreeSet<>();

    /** The messages whose fate the answer tells. */
    final List<Send> sends = new ArrayList<>();

    String messageId = "";

    /** Equal for all requests of one transaction; null outside of a transaction. */
    @Nullable
    Object transaction;

    /** The rules see this object on both sides of the request; null until they ask. */
    @Nullable
    EdgeRequest atEdge;

    Request(RequestKind kind, boolean wantsAnswer) {
        this.kind = kind;
        this.wantsAnswer = wantsAnswer;
    }

    /** @param destination null if it is unknown */
    Request about(@Nullable Destination destination) {
        if (destination != null) {
            subjects.add(destination.subject());
        }
        return this;
    }

    /** {@return the name of the first subject, or an empty string} */
    String destination() {
        return subjects.isEmpty() ? "" : subjects.first().name();
    }

    Request withMessage(String id) {
        messageId = id;
        return this;
    }

    Request in(@Nullable Object transactionOrNull) {
        transaction = transactionOrNull;
        return this;
    }
}
