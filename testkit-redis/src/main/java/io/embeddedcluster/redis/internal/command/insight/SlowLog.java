package io.embeddedcluster.redis.internal.command.insight;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The last commands that have run for longer than {@code slowlog-log-slower-than}. */
public final class SlowLog {

    private static final int USUAL_COUNT = 10;
    private static final int MOST_ARGUMENTS = 32;
    private static final int MOST_ARGUMENT_BYTES = 128;

    private final Settings settings;
    private final Settings.Current threshold;
    private final Deque<Reply> newestFirst = new ArrayDeque<>();
    private long nextId;

    /** Makes an empty log. */
    public SlowLog(Settings settings) {
        this.settings = settings;
        this.threshold = settings.current("slowlog-log-slower-than");
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        String[] admin = {"admin", "loading", "stale"};
        table.add(CommandSpec.keyless("slowlog|get", -2, admin), this::newest);
        table.add(CommandSpec.keyless("slowlog|len", 2, admin), call -> Reply.of(newestFirst.size()));
        table.add(CommandSpec.keyless("slowlog|reset", 2, admin), call -> {
            newestFirst.clear();
            return Reply.OK;
        });
    }

    private Reply newest(Call call) {
        if (call.count() > 3) {
            throw call.wrongForm();
        }
        long count = call.count() == 2
                ? USUAL_COUNT
                : call.wholeFrom(-1, 2, "ERR count should be greater than or equal to -1");
        return Reply.of(
                newestFirst.stream().limit(count < 0 ? Long.MAX_VALUE : count).toList());
    }

    // Reference redis#defaults-and-times: `slowlog-log-slower-than` | 10 ms | the slow log is off by default. If you
    // turn it on, it shows no duration above 40 ms
    /** A command has run. */
    public void ran(CommandSpec command, Call call, long micros) {
        long leastMicros = threshold.number();
        if (leastMicros >= 0 && micros >= leastMicros && !command.flags().contains("skip_slowlog")) {
            newestFirst.addFirst(Reply.array(
                    Reply.of(nextId++),
                    Reply.of(call.nowMillis() / 1_000),
                    Reply.of(micros),
                    shortened(Secrets.hide(command.name(), call.argumentsFrom(0))),
                    Reply.of(call.client().address()),
                    Reply.of(call.client().name())));
            while (newestFirst.size() > settings.number("slowlog-max-len")) {
                newestFirst.removeLast();
            }
        }
    }

    private static Reply shortened(List<Bytes> request) {
        List<Reply> words = new ArrayList<>();
        for (Bytes word : request.subList(0, Math.min(request.size(), MOST_ARGUMENTS))) {
            int more = word.length() - MOST_ARGUMENT_BYTES;
            words.add(Reply.of(
                    more > 0
                            ? word.slice(0, MOST_ARGUMENT_BYTES).followedBy(Bytes.of("... (" + more + " more bytes)"))
                            : word));
        }
        if (request.size() > MOST_ARGUMENTS) {
            words.set(
                    MOST_ARGUMENTS - 1, Reply.of("... (" + (request.size() - MOST_ARGUMENTS + 1) + " more arguments)"));
        }
        return Reply.of(words);
    }
}
