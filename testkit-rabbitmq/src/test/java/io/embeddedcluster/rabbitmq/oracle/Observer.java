package io.embeddedcluster.rabbitmq.oracle;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A connection beside a script, which counts the ready messages and the consumers of the script's queues. */
final class Observer implements AutoCloseable {
    private static final String GONE = "404";

    private final RawConnection connection;
    private final Set<String> queues = new LinkedHashSet<>();

    Observer(InetSocketAddress address, String virtualHost) {
        connection = new RawConnection(address);
        connection.logIn(virtualHost, "guest", "guest");
    }

    void watch(String queue) {
        // The name goes back through the notation.
        queues.add(queue.chars().mapToObj("%%%02X"::formatted).reduce("", String::concat));
    }

    /** {@return a line for each queue that exists} */
    List<String> counts() {
        return askEach(queue -> ask("queue", queue, "passive"));
    }

    /** Unlike a count, a purge waits in RabbitMQ for the earlier requests of all channels. */
    List<String> purge() {
        return askEach(queue -> ask("purge", queue));
    }

    private List<String> askEach(UnaryOperator<String> question) {
        return queues.stream()
                .map(queue -> "queue " + Bytes.text(queue) + ": " + question.apply(queue))
                .filter(line -> !line.endsWith(": " + GONE))
                .toList();
    }

    /** Waits until a queue has this many ready messages, or until its declaration fails with this code. */
    void awaitCount(String queue, String count) {
        poll(() -> ask("queue", queue, "passive").matches(count + "( ready.*)?"));
    }

    /** Waits until a queue is deleted. A binding does not count as a use of the queue, but a declaration would. */
    void awaitEnd(String queue) {
        poll(() -> ask("bind", queue, "amq.direct", "observer").equals(GONE));
    }

    /** Waits for a condition. If it never holds, the transcripts show the reason. */
    static void poll(Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(2))
                    .atMost(Duration.ofMillis(RawConnection.LIMIT_MILLIS))
                    .until(condition);
        } catch (ConditionTimeoutException shownByTheTranscripts) {
            // The caller goes on.
        }
    }

    private String ask(String verb, String... arguments) {
        connection.events.clear();
        connection.channel(1);
        connection.method(1, verb, arguments);
        connection.readUntil(() -> !connection.isUsable() || connection.has(verb + "-ok") || connection.has("close"));
        if (!connection.isUsable()) {
            return GONE;
        }
        List<String> words = connection.events.get(connection.events.size() - 1).words();
        return switch (words.get(0)) {
            case "queue-ok" -> words.get(2) + " ready, " + words.get(3) + " consumers";
            case "close" -> words.get(1);
            default -> String.join(" ", words);
        };
    }

    /** Deletes the queues, which would make a server slower with each script. */
    @Override
    public void close() {
        queues.forEach(queue -> ask("delete", queue));
        connection.close();
    }
}
