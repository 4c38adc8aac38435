package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.sql.internal.text.FileGuard;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

// Reference databases#ways-that-stay-open: SQL on a replication connection, or in [the query that your test passes to
// `rows(…)`](../databases.md). With `embeddedcluster.sql.links=false`, no SQL to a replaced container is checked,
// because this setting turns the proxy off.
/** Passes each text of a client through the {@link FileGuard}, before the link reads the request. */
final class GuardedRequests {

    private final PostgresRequests requests;

    /** The first messages of a request that is not complete yet. */
    private final WaitingBytes checked = new WaitingBytes();

    GuardedRequests(PostgresRequests requests) {
        this.requests = requests;
    }

    /** As {@link PostgresRequests#next}. */
    @Nullable
    Request next(WaitingBytes ofClient, boolean isCommitDue) {
        for (ByteBuffer message = PostgresMessages.take(ofClient);
                message != null;
                message = PostgresMessages.take(ofClient)) {
            checked.add(check(message));
            Request request = requests.next(checked, isCommitDue);
            if (request != null) {
                return request;
            }
        }
        return null;
    }

    private ByteBuffer check(ByteBuffer message) {
        char type = (char) message.get(0);
        if (type != 'Q' && type != 'P') {
            return message;
        }
        ByteBuffer body = message.duplicate().position(HEAD_BYTES);
        String name = type == 'P' ? text(body) + "\0" : "";
        String sql = text(body);
        String harmless = new FileGuard(requests.scanner()).checked(sql);
        return harmless.equals(sql)
                ? message
                : PostgresMessages.of(type, name + harmless + "\0" + StandardCharsets.ISO_8859_1.decode(body));
    }
}
