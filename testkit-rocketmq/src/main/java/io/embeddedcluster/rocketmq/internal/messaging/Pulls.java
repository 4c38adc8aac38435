package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Serves pulls. A pull at the end of its queue waits for the next message, if the consumer allows it.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/broker/src/main/java/org/apache/rocketmq/broker/longpolling/PullRequestHoldService.java how a pull waits
 */
final class Pulls {

    private static final int COMMITS_OFFSET = 1;
    private static final int MAY_WAIT = 2;

    /**
     * The number of pull requests that can wait for a message at one broker (long polling). The broker answers a further pull at once.
     */
    @Limit("RocketMQ")
    private static final int MOST_WAITING = 100_000;

    private static final long LONGEST_WAIT_MILLIS = Integer.MAX_VALUE;

    private final Broker broker;
    private final Groups groups;
    private final Map<Pull, Timers.Timer> waiting = new LinkedHashMap<>();
    private boolean isLookDue;

    Pulls(Broker broker, Groups groups) {
        this.broker = broker;
        this.groups = groups;
    }

    void serve(Exchange exchange) {
        Frame request = exchange.request();
        String group = request.field("consumerGroup");
        int flags = request.intField("sysFlag");
        long waitMillis = Math.min(request.longField("suspendTimeoutMillis"), LONGEST_WAIT_MILLIS);
        // Reference rocketmq#effects-of-the-settings: `slaveReadEnable=true` | Consumers read from a slave while the
        // master is down. The master does not learn the offsets that they commit meanwhile. This setting needs
        // `enableControllerMode=false`: with a controller, only a master serves pulls
        if (!broker.config().booleanValue("slaveReadEnable")) {
            Messaging.requireMaster(broker);
        }

        PullRules rules = new PullRules(broker, groups, exchange, group);
        rules.checkGroup();
        QueueName queue = rules.readableQueue();

        Pull pull = new Pull(
                exchange,
                group,
                queue,
                request.longField("queueOffset"),
                request.intField("maxMsgNums"),
                rules.filter(queue.topic()),
                groups);
        if (pull.offset() <= broker.maxOffset(queue)) {
            pull.report(broker, pull.offset(), List.of());
        }
        if ((flags & COMMITS_OFFSET) != 0) {
            groups.offsets().commit(group, queue, request.longField("commitOffset"));
        }
        if ((flags & MAY_WAIT) != 0
                && waitMillis > 0
                && !groups.offsets().isReset(group, queue)
                && pull.offset() == broker.maxOffset(queue)
                && waiting.size() < MOST_WAITING) {
            waiting.put(
                    pull, broker.host().timers().scheduleLoosely(Duration.ofMillis(waitMillis), () -> endWait(pull)));
        } else {
            pull.answer(broker);
        }
    }

    // Reference rocketmq#messages-and-transactions: a pull is waiting, and a message arrives that its tag filter does
    // not match | the pull waits for up to 5 s more | the pull gets the response code 20 (`PULL_RETRY_IMMEDIATELY`) at
    // once
    /** Looks for pulls that can go on, after the tasks that are queued. So one answer can have the messages of many sends. */
    void lookSoon() {
        if (!isLookDue && !waiting.isEmpty()) {
            isLookDue = true;
            broker.host().execute(() -> {
                isLookDue = false;
                waiting.keySet().stream()
                        .filter(pull -> pull.offset() < broker.maxOffset(pull.queue()))
                        .toList()
                        .forEach(this::endWait);
            });
        }
    }

    private void endWait(Pull pull) {
        Objects.requireNonNull(waiting.remove(pull)).cancel();
        if (pull.exchange().client().isOpen()) {
            try {
                // A tool can have deleted or closed the topic during the wait.
                new PullRules(broker, groups, pull.exchange(), pull.group()).readableQueue();
                pull.answer(broker);
            } catch (RequestException refusal) {
                pull.exchange().answer(refusal.response());
            }
        }
    }
}
