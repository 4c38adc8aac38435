package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.Traffic;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import io.embeddedcluster.rocketmq.internal.wire.Software;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the numbers of {@code clusterList} and {@code statsAll}. The records have the names of the protocol's JSON. */
public record StatisticsRequests(Broker broker) {
    /** Our brokers have no pools of threads and no limit of their disks, and their count of today has the last 24 hours. */
    private static final List<String> ZEROS = List.of(
            "sendThreadPoolQueueSize",
            "pullThreadPoolQueueSize",
            "ackThreadPoolQueueSize",
            "sendThreadPoolQueueHeadWaitTimeMills",
            "pullThreadPoolQueueHeadWaitTimeMills",
            "ackThreadPoolQueueHeadWaitTimeMills",
            "pageCacheLockTimeMills",
            "commitLogDiskRatio",
            "msgPutTotalYesterdayMorning",
            "msgPutTotalTodayMorning",
            "msgGetTotalYesterdayMorning",
            "msgGetTotalTodayMorning");

    // Reference rocketmq#mqadmin: the cluster | `clusterList`, `statsAll`
    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.answer(RequestCode.GET_BROKER_RUNTIME_INFO, request -> status());
        handlers.on(RequestCode.VIEW_BROKER_STATS_DATA, exchange -> {
            if (Set.of("TOPIC_PUT_NUMS", "GROUP_GET_NUMS")
                    .contains(exchange.request().field("statsName"))) {
                exchange.answer(counts(exchange.request()));
            } else {
                handlers.refuse(exchange);
            }
        });
    }

    // Reference rocketmq#brokers-and-routes: the runtime statistics that a broker reports | have many values | have the
    // version, the role and the message counts. The values for threads, timers and the disk are 0
    private Frame status() {
        Predicate<Traffic.Counter> sends = Traffic.Counter::isOfSends;
        StoredMessage first = broker.store().find(broker.store().startOffset());
        Map<String, Object> table = new TreeMap<>();
        ZEROS.forEach(name -> table.put(name, 0));
        table.put("brokerActive", broker.replication().isMaster());
        table.put("brokerVersion", Software.OURS.version());
        table.put("brokerVersionDesc", "V5_5_0");
        table.put("commitLogMaxOffset", broker.store().endOffset());
        table.put("earliestMessageTimeStamp", first == null ? -1 : first.storeMillis());
        table.put("putTps", rates(sends));
        table.put("getTransferredTps", rates(sends.negate()));
        table.put("msgPutTotalTodayNow", count(sends, Duration.ofDays(1)).sum());
        table.put(
                "msgGetTotalTodayNow", count(sends.negate(), Duration.ofDays(1)).sum());
        table.replaceAll((name, value) -> value.toString());
        return Frame.success().withJson(Map.of("table", table));
    }

    private String rates(Predicate<Traffic.Counter> counters) {
        return Stream.of(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofMinutes(10))
                .map(period -> Double.toString(broker.traffic().rate(counters, period)))
                .collect(Collectors.joining(" "));
    }

    private Frame counts(Frame request) {
        String name = request.field("statsName");
        String key = request.field("statsKey");
        String[] parts = key.split("@", 2);
        Traffic.Counter counter =
                parts.length == 1 ? Traffic.Counter.ofSends(key) : new Traffic.Counter(parts[0], parts[1]);
        if (!broker.traffic().has(counter) || counter.isOfSends() != name.equals("TOPIC_PUT_NUMS")) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, "The stats <" + name + "> <" + key + "> not exist");
        }
        return Frame.success()
                .withJson(new Counts(
                        count(counter::equals, Duration.ofMinutes(1)),
                        count(counter::equals, Duration.ofHours(1)),
                        count(counter::equals, Duration.ofDays(1))));
    }

    // Reference rocketmq#brokers-and-routes: counts and rates of messages | come from samples, so they lag | are exact
    // at once. The counts for "today" cover the last 24 hours
    private Count count(Predicate<Traffic.Counter> counters, Duration period) {
        Traffic.Sum sum = broker.traffic().sum(counters, period);
        return new Count(
                sum.messageCount(),
                broker.traffic().rate(counters, period),
                (double) sum.messageCount() / Math.max(1, sum.requestCount()));
    }

    record Counts(Count statsMinute, Count statsHour, Count statsDay) {}

    record Count(long sum, double tps, double avgpt) {}
}
