package io.embeddedcluster.jms.internal.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of one frame of the broker.
 *
 * @param answered the requests that the frame answers
 * @param isError whether the broker has refused these requests
 * @param source the origin of the delivery that the frame begins, or null
 * @param isForClient false if the frame answers a probe of the relay
 */
record Reply(
        List<Request> answered, boolean isError, @Nullable Destination source, String messageId, boolean isForClient) {

    /** A frame that no rule can disturb. */
    static final Reply OTHER = answer(List.of(), false);

    static Reply answer(List<Request> requests, boolean isError) {
        return new Reply(requests, isError, null, "", true);
    }

    /** @param request null if the frame answers a request that the edge does not know */
    static Reply answer(@Nullable Request request, boolean isError) {
        return request == null ? OTHER : answer(List.of(request), isError);
    }

    /** @param source null if the consumer is unknown, or only browses */
    static Reply delivery(@Nullable Destination source, String messageId) {
        return new Reply(List.of(), false, source, messageId, true);
    }

    /** @param served the requests that the broker has served before the probe */
    static Reply ofProbe(List<Request> served) {
        return new Reply(served, false, null, "", false);
    }
}
