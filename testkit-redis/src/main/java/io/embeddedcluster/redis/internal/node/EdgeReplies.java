package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.redis.internal.wire.Reply;

/** Tells the rules of the edge what a reply says about its request. */
final class EdgeReplies {

    private EdgeReplies() {}

    /** {@return the request, with a mark if the server lacked its script or group, or had nothing for the client} */
    static EdgeRequest mark(EdgeRequest request, Reply reply) {
        if (reply instanceof Reply.Failure failure
                && (failure.text().startsWith("NOSCRIPT") || failure.text().startsWith("NOGROUP"))) {
            return request.unprepared();
        }
        return isEmpty(reply) ? request.inVain() : request;
    }

    private static boolean isEmpty(Reply reply) {
        return reply instanceof Reply.Null
                || (reply instanceof Reply.Many many && many.elements().isEmpty());
    }
}
