package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.passage.Passage;
import java.time.Duration;

/**
 * A request or its response at the edge of a broker.
 *
 * <p>A connection begins the next request only after it has answered this one. So a delayed request delays later requests too, and after a
 * dropped request or response the client gets no more responses on this connection.
 */
final class RequestPassage extends Passage {

    private final Request<?, ?> request;
    private final PendingResponse pending;
    private final Runnable step;

    /** @param step serves the request, or sends its response */
    RequestPassage(Host host, Request<?, ?> request, PendingResponse pending, Runnable step) {
        super(host);
        this.request = request;
        this.pending = pending;
        this.step = step;
    }

    @Override
    protected void pass() {
        step.run();
    }

    @Override
    protected void throttle(Duration time) {
        request.throttle(time);
        pass();
    }

    @Override
    protected void passTwice() {
        pending.replaceNext(() -> request.copy().serve());
        pass();
    }

    @Override
    protected void onDisconnect(Runnable task) {
        pending.onAbandonedAtEdge(task);
    }

    @Override
    protected void refuse(String error) {
        request.sendError(ErrorCode.valueOf(error));
    }

    @Override
    protected void refusePart(RequestPart part, String error) {
        request.refusePart(part, ErrorCode.valueOf(error));
    }

    @Override
    protected void reset() {
        pending.reset();
    }

    @Override
    protected void close(String reason) {
        pending.close(reason);
    }
}
