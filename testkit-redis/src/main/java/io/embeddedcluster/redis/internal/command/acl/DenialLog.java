package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** The last refusals of a server, for {@code ACL LOG} and the journal. */
final class DenialLog {

    private static final int MOST_ENTRIES = 128;

    private final Host host;

    /** The newest refusal is the last entry. */
    private final Map<Case, Tally> entries = new LinkedHashMap<>();

    private long nextId;

    private record Case(Denial denial, String context, String user) {}

    private record Tally(long id, long count, long firstMillis, long lastMillis, ClientState client) {}

    DenialLog(Host host) {
        this.host = host;
    }

    void add(ClientState client, String user, Denial denial) {
        Case refused = new Case(
                denial, client.isScript() ? "lua" : client.transaction().isPresent() ? "multi" : "toplevel", user);
        long now = host.clock().wallMillis();
        Tally earlier = entries.remove(refused);
        if (earlier == null) {
            host.journal()
                    .record(
                            "access-denied",
                            "user=" + user + " " + denial.reason().word() + "=" + denial.object());
            earlier = new Tally(nextId++, 0, now, now, client);
        }
        entries.put(refused, new Tally(earlier.id, earlier.count + 1, earlier.firstMillis, now, client));
        if (entries.size() > MOST_ENTRIES) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    void clear() {
        entries.clear();
    }

    Reply newest(long count, BiFunction<ClientState, Long, String> clientLine) {
        long now = host.clock().wallMillis();
        Deque<Reply> all = new ArrayDeque<>();
        entries.forEach((refused, tally) -> all.addFirst(Reply.fields(
                "count",
                tally.count,
                "reason",
                refused.denial.reason().word(),
                "context",
                refused.context,
                "object",
                refused.denial.object(),
                "username",
                refused.user,
                "age-seconds",
                new Reply.Real((now - tally.lastMillis) / 1_000.0),
                "client-info",
                clientLine.apply(tally.client, now).strip(),
                "entry-id",
                tally.id,
                "timestamp-created",
                tally.firstMillis,
                "timestamp-last-updated",
                tally.lastMillis)));
        return Reply.of(all.stream().limit(Math.max(0, count)).toList());
    }
}
