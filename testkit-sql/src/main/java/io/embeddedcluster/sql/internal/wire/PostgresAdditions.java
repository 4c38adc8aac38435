package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import io.embeddedcluster.sql.internal.text.DemotedText;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.text.Verb;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * One request with statements of the link inside. They run in the transaction of the client, also with auto-commit. So they cost no round trip, a pool
 * of server connections cannot send them elsewhere, and their effect ends with the transaction.
 */
final class PostgresAdditions {

    /** Each transaction gives this setting a new value. {@code SET LOCAL} would warn outside of a block. */
    private static final String READ_ONLY = "SET transaction_read_only = on";

    // Reference databases#hidden-writes: PostgreSQL | Each statement after which the transaction has an id. PostgreSQL
    // assigns this id at a write or a row lock | if `drain` is a `VOLATILE` function that is not built in
    /** A transaction gets its id with its first write or lock of a row. The question comes after a statement, so it takes no first snapshot. */
    private static final String HAS_WRITTEN = "SELECT pg_catalog.txid_current_if_assigned()";

    /** The numbers of the messages of the link, from 0. */
    final BitSet ownMessages = new BitSet();

    /** The numbers of the statements of the link in a simple query, from 0. */
    final BitSet ownResults = new BitSet();

    private final List<ByteBuffer> messages = new ArrayList<>();
    private final PostgresRequests requests;
    private final boolean isDemoted;

    /** @param request the last request of {@code requests} */
    PostgresAdditions(Request request, PostgresRequests requests, boolean isDemoted, boolean asksForWrites) {
        this.requests = requests;
        this.isDemoted = isDemoted;
        ByteBuffer bytes = request.bytes();
        for (int index = 0; index < bytes.limit(); index += PostgresMessages.sizeAt(bytes, index)) {
            ByteBuffer message = bytes.slice(index, PostgresMessages.sizeAt(bytes, index));
            char type = (char) message.get(0);
            if (type == 'Q') {
                addQuery(request, index, asksForWrites);
            } else if (type == 'B' && isDemoted) {
                addBind(message, requests.boundAt(index));
            } else {
                if (asksForWrites && (type == 'S' || type == 'H')) {
                    addOwn(PostgresMessages.statement(HAS_WRITTEN));
                }
                messages.add(message);
            }
        }
    }

    /** {@return whether the question for writes can follow a request} A COPY takes the next messages, and code may end a transaction that it runs in alone. */
    static boolean canAskForWrites(Request request, Session session) {
        if (request.statements().isEmpty()) {
            return false;
        }
        SqlStatement last = request.statements().get(request.statements().size() - 1);
        return last.mayHideWrites()
                && request.statements().stream().noneMatch(each -> each.verb() == Verb.COPY)
                && (session.isInTransaction || (last.verb().writes() && last.verb() != Verb.DO && !last.isCall()));
    }

    ByteBuffer bytes() {
        return PostgresMessages.join(messages.toArray(ByteBuffer[]::new));
    }

    private void addOwn(List<ByteBuffer> own) {
        ownMessages.set(messages.size(), messages.size() + own.size());
        messages.addAll(own);
    }

    private boolean needsReadOnly(SqlStatement statement) {
        return isDemoted && (!statement.has(Trait.IS_PASSIVE) || statement.has(Trait.ASKS_FOR_ROLE));
    }

    private void addBind(ByteBuffer bind, PostgresRequests.Prepared prepared) {
        if (needsReadOnly(prepared.statement())) {
            addOwn(PostgresMessages.statement(READ_ONLY));
        }
        String definition = prepared.definition();
        int endOfText = Math.max(0, definition.indexOf('\0'));
        String changed = DemotedText.of(definition.substring(0, endOfText), requests.scanner())
                + definition.substring(endOfText);
        if (changed.equals(definition)) {
            messages.add(bind);
        } else {
            addBindOfCopy(bind, definition, changed);
        }
    }

    /** The statement of the client must stay as it is, so its portal gets a copy. The copy has no name, because it would stay if the Bind failed. */
    private void addBindOfCopy(ByteBuffer bind, String definition, String changed) {
        ByteBuffer body = bind.duplicate().position(HEAD_BYTES);
        String portal = text(body);
        String name = text(body);
        addOwn(List.of(PostgresMessages.of('P', "\0" + changed)));
        messages.add(PostgresMessages.of('B', portal + "\0\0" + StandardCharsets.ISO_8859_1.decode(body)));
        if (name.isEmpty()) {
            addOwn(List.of(PostgresMessages.of('P', "\0" + definition)));
        }
    }

    /** A simple query is the last message of its request. */
    private void addQuery(Request request, int index, boolean asksForWrites) {
        ByteBuffer bytes = request.bytes();
        List<SqlStatement> statements = request.statements().stream()
                .filter(each -> each.beginIndex() > index)
                .toList();
        List<String> texts = new ArrayList<>();
        for (int number = 0; number < statements.size(); number++) {
            SqlStatement statement = statements.get(number);
            if (needsReadOnly(statement)) {
                ownResults.set(texts.size());
                texts.add(READ_ONLY + ";");
            }
            int begin = number == 0 ? index + HEAD_BYTES : statement.beginIndex();
            int end =
                    number + 1 < statements.size() ? statements.get(number + 1).beginIndex() : bytes.limit() - 1;
            String text = StandardCharsets.ISO_8859_1
                    .decode(bytes.slice(begin, end - begin))
                    .toString();
            texts.add(
                    isDemoted && statement.has(Trait.ASKS_FOR_ROLE) ? DemotedText.of(text, requests.scanner()) : text);
        }
        if (asksForWrites) {
            ownResults.set(texts.size());
            texts.add("\n;" + HAS_WRITTEN);
        }
        messages.add(PostgresMessages.of('Q', String.join("", texts) + "\0"));
    }
}
