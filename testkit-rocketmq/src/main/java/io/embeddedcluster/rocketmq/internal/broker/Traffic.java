package io.embeddedcluster.rocketmq.internal.broker;

import io.embeddedcluster.internal.host.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts the messages that one run of a broker has stored and delivered in each second of the last day. */
public final class Traffic {
    private static final Duration KEPT = Duration.ofDays(1);

    private final Clock clock;
    private final Map<Counter, NavigableMap<Long, Sum>> bySecond = new LinkedHashMap<>();

    Traffic(Clock clock) {
        this.clock = clock;
    }

    /** Counts the messages of one request. */
    public void add(Counter counter, int messageCount) {
        long second = second();
        NavigableMap<Long, Sum> sums = bySecond.computeIfAbsent(counter, first -> new TreeMap<>());
        sums.merge(second, new Sum(messageCount, 1), Sum::plus);
        if (sums.firstKey() < second - KEPT.toSeconds()) {
            sums.pollFirstEntry();
        }
    }

    /** {@return whether this counter has counted a message} */
    public boolean has(Counter counter) {
        return bySecond.containsKey(counter);
    }

    /** {@return the sum of some counters in a period that ends now} */
    public Sum sum(Predicate<Counter> isWanted, Duration period) {
        long since = second() - period.toSeconds();
        return bySecond.entrySet().stream()
                .filter(counter -> isWanted.test(counter.getKey()))
                .flatMap(counter -> counter.getValue().tailMap(since, false).values().stream())
                .reduce(new Sum(0, 0), Sum::plus);
    }

    /** {@return the messages per second of some counters in a period that ends now} */
    public double rate(Predicate<Counter> isWanted, Duration period) {
        return (double) sum(isWanted, period).messageCount() / period.toSeconds();
    }

    private long second() {
        return Duration.ofNanos(clock.nanos()).toSeconds();
    }

    /**
     * The sends to a topic, or its deliveries to one consumer group.
     *
     * @param group empty for the sends
     */
    public record Counter(String topic, String group) {
        /** {@return the counter of the sends to a topic} */
        public static Counter ofSends(String topic) {
            return new Counter(topic, "");
        }

        /** {@return whether this counter counts sends} */
        public boolean isOfSends() {
            return group.isEmpty();
        }
    }

    /** Some messages, and the requests that have carried them. */
    public record Sum(long messageCount, long requestCount) {
        Sum plus(Sum other) {
            return new Sum(messageCount + other.messageCount, requestCount + other.requestCount);
        }
    }
}
