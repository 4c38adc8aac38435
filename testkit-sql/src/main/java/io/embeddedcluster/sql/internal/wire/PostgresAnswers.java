package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** Follows the messages of PostgreSQL until a request has its whole answer. */
final class PostgresAnswers {

    private final Session session;

    /** The types of the client's messages that have no answer yet. */
    private final Deque<Character> open = new ArrayDeque<>();

    /** After an error, the server ignores all messages until the next Sync. */
    private boolean isSkipping;

    private boolean isUnsynced;
    private boolean isInBlock;
    private boolean wantsRows;
    private boolean wantsSync;
    private long taggedCount;

    PostgresAnswers(Session session) {
        this.session = session;
    }

    void expectLogin() {
        open.add('Q');
    }

    void expect(ByteBuffer request) {
        taggedCount = 0;
        for (int index = 0; index < request.limit(); index += PostgresMessages.sizeAt(request, index)) {
            char type = (char) request.get(index);
            if (type == 'S' || (!isSkipping && "PBDECQF".indexOf(type) >= 0)) {
                open.add(type);
                isUnsynced = true;
                session.isInTransaction |= type == 'B';
            }
        }
    }

    boolean isComplete() {
        return open.isEmpty();
    }

    /** {@return whether a hidden request would disturb nothing} */
    boolean isSynced() {
        return !isUnsynced;
    }

    boolean isCommitDue() {
        return isUnsynced && !isInBlock && !isSkipping && session.isInTransaction;
    }

    boolean wantsPart() {
        return wantsRows || wantsSync;
    }

    void notePart(char type) {
        wantsSync &= wantsRows || type != 'S';
        wantsRows &= type != 'c' && type != 'f';
    }

    void read(ByteBuffer message) {
        ByteBuffer body = message.duplicate().position(HEAD_BYTES);
        switch ((char) message.get(0)) {
            case '1' -> complete('P');
            case '2' -> complete('B');
            case '3' -> complete('C');
            case 'T', 'n' -> complete('D');
            case 'I', 's' -> complete('E');
            case 'D' -> session.rowCount++;
            case 'C' -> readTag(text(body));
            case 'E' -> readError(body);
            case 'G' -> beginCopy();
            case 'Z' -> ready((char) body.get());
            default -> {}
        }
    }

    private boolean isAt(char type) {
        return !open.isEmpty() && open.getFirst() == type;
    }

    private void complete(char type) {
        if (isAt(type)) {
            open.remove();
        }
    }

    /** A tag such as {@code INSERT 0 3} ends with its number of rows, which can also have come as data. */
    private void readTag(String tag) {
        String last = tag.substring(tag.lastIndexOf(' ') + 1);
        if (!last.isEmpty() && Character.isDigit(last.charAt(0))) {
            taggedCount += Long.parseLong(last);
            session.rowCount = taggedCount;
        }
        isInBlock |= tag.equals("BEGIN") || tag.equals("START TRANSACTION");
        complete('E');
    }

    private void readError(ByteBuffer body) {
        for (String field = text(body); !field.isEmpty(); field = text(body)) {
            if (field.startsWith("C")) {
                session.sqlState = field.substring(1);
            }
        }
        if (!isAt('Q') && !isAt('F')) {
            open.removeIf(type -> type != 'S');
            isSkipping = true;
            session.isInTransaction = true;
            session.isAborted = true;
        }
    }

    /** The server ignores a Sync during a COPY, so the client sends another Sync after its rows. */
    private void beginCopy() {
        wantsRows = true;
        wantsSync = !isAt('Q');
        if (wantsSync && !open.contains('S')) {
            open.add('S');
        }
    }

    private void ready(char state) {
        open.clear();
        isSkipping = false;
        isUnsynced = false;
        wantsRows = false;
        wantsSync = false;
        isInBlock = state != 'I';
        session.isLoggedIn = true;
        session.isInTransaction = isInBlock;
        session.isAborted = state == 'E';
    }
}
