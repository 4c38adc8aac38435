package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;

/** Answers questions about places in queues and in the log. */
final class Positions {

    private final Broker broker;

    Positions(Broker broker) {
        this.broker = broker;
    }

    static QueueName queueOf(Frame request) {
        return new QueueName(request.field("topic"), request.intField("queueId"));
    }

    void addTo(Handlers handlers) {
        handlers.answer(
                RequestCode.GET_MIN_OFFSET,
                request -> Frame.success().with("offset", broker.store().minOffset(queueOf(request))));
        handlers.answer(
                RequestCode.GET_MAX_OFFSET,
                request -> Frame.success().with("offset", broker.maxOffset(queueOf(request))));
        handlers.answer(
                RequestCode.SEARCH_OFFSET_BY_TIMESTAMP,
                request -> Frame.success().with("offset", search(request)));
        handlers.answer(
                RequestCode.GET_EARLIEST_MSG_STORETIME,
                request -> Frame.success().with("timestamp", firstMillis(queueOf(request))));
        handlers.answer(RequestCode.VIEW_MESSAGE_BY_ID, request -> view(request.longField("offset")));
    }

    /** Finds the first message at or after a time. For the upper boundary, finds the last message at or before it. */
    private long search(Frame request) {
        QueueName queue = queueOf(request);
        long millis = request.longField("timestamp");
        boolean isUpper = request.field("boundaryType", "").equalsIgnoreCase("upper");
        return isUpper
                ? Math.max(broker.store().minOffset(queue), broker.firstOffset(queue, stored -> stored > millis) - 1)
                : broker.firstOffset(queue, stored -> stored >= millis);
    }

    private long firstMillis(QueueName queue) {
        return broker.maxOffset(queue) == 0
                ? -1
                : broker.store().storeMillis(queue, broker.store().minOffset(queue));
    }

    private Frame view(long logOffset) {
        if (broker.store().findKept(logOffset) == null) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "can not find message by the offset, " + logOffset);
        }
        return Frame.success().withBody(broker.store().read(logOffset, 0));
    }
}
