package io.embeddedcluster.redis.internal.command.insight;

import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The counters of {@code INFO}, since the start of the server or since {@code CONFIG RESETSTAT}. */
public final class Statistics {

    /** Scripts can invent codes of errors. The server counts only so many different codes. */
    private static final int MOST_ERROR_CODES = 128;

    /** A counter, with the name of its field. */
    public enum Counter {
        TOTAL_CONNECTIONS_RECEIVED,
        TOTAL_COMMANDS_PROCESSED,
        TOTAL_NET_INPUT_BYTES,
        TOTAL_NET_OUTPUT_BYTES,
        REJECTED_CONNECTIONS,
        EXPIRED_SUBKEYS,
        EXPIRED_KEYS,
        EVICTED_KEYS,
        KEYSPACE_HITS,
        KEYSPACE_MISSES,
        TOTAL_ERROR_REPLIES,
        CLIENT_OUTPUT_BUFFER_LIMIT_DISCONNECTIONS
    }

    private final long[] counts = new long[Counter.values().length];
    private final Map<String, Calls> calls = new LinkedHashMap<>();
    private final Map<String, Long> errorCounts = new TreeMap<>();
    private long second;
    private long commandsBeforeSecond;
    private long commandsOfLastSecond;

    private static final class Calls {
        private long count;
        private long micros;
        private long rejectedCount;
        private long failedCount;
    }

    @SuppressWarnings("EnumOrdinal") // the array is private, and lives as long as this run
    public void add(Counter counter, long amount) {
        counts[counter.ordinal()] += amount;
    }

    @SuppressWarnings("EnumOrdinal") // as above
    public long count(Counter counter) {
        return counts[counter.ordinal()];
    }

    /** A command has run. */
    public void ran(String command, long micros) {
        Calls ofCommand = callsOf(command);
        ofCommand.count++;
        ofCommand.micros += micros;
        add(Counter.TOTAL_COMMANDS_PROCESSED, 1);
    }

    /** A command that has run answers with an error. */
    public void failed(String command, Reply.Failure error) {
        callsOf(command).failedCount++;
        count(error);
    }

    /** The server has not run a request, whose command can be unknown. */
    public void rejected(Optional<CommandTable.Entry> command, Reply.Failure error) {
        command.ifPresent(known -> callsOf(known.spec().name()).rejectedCount++);
        count(error);
    }

    private Calls callsOf(String command) {
        Calls known = calls.get(command);
        return known != null ? known : calls.computeIfAbsent(command, _ -> new Calls());
    }

    private void count(Reply.Failure error) {
        add(Counter.TOTAL_ERROR_REPLIES, 1);
        String code = error.text().split("\\s", 2)[0];
        if (errorCounts.size() < MOST_ERROR_CODES || errorCounts.containsKey(code)) {
            errorCounts.merge(code, 1L, Long::sum);
        }
    }

    /** Must be called several times a second. */
    public void tick(long millis) {
        if (millis / 1_000 != second) {
            second = millis / 1_000;
            commandsOfLastSecond = count(Counter.TOTAL_COMMANDS_PROCESSED) - commandsBeforeSecond;
            commandsBeforeSecond += commandsOfLastSecond;
        }
    }

    public void reset() {
        Arrays.fill(counts, 0);
        calls.clear();
        errorCounts.clear();
        commandsBeforeSecond = 0;
    }

    /** {@return a new map with the counters of the section {@code Stats}} */
    public Map<String, Object> counterFields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (Counter counter : Counter.values()) {
            fields.put(counter.name().toLowerCase(Locale.ROOT), count(counter));
        }
        fields.put("instantaneous_ops_per_sec", commandsOfLastSecond);
        return fields;
    }

    /** {@return the section {@code Commandstats}} */
    public Map<String, ?> commandFields() {
        Map<String, String> fields = new TreeMap<>();
        calls.forEach((command, its) -> fields.put(
                "cmdstat_" + command,
                String.format(
                        Locale.ROOT,
                        "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                        its.count,
                        its.micros,
                        (double) its.micros / Math.max(1, its.count),
                        its.rejectedCount,
                        its.failedCount)));
        return fields;
    }

    /** {@return the section {@code Errorstats}} */
    public Map<String, ?> errorFields() {
        Map<String, String> fields = new TreeMap<>();
        errorCounts.forEach((code, count) -> fields.put("errorstat_" + code, "count=" + count));
        return fields;
    }
}
