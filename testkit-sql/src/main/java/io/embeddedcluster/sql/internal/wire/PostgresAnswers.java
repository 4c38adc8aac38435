package io.embeddedcluster.sql.internal.wire;

import static io.embeddedcluster.sql.internal.wire.PostgresMessages.HEAD_BYTES;
import static io.embeddedcluster.sql.internal.wire.PostgresMessages.text;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;

/** Follows the messages of PostgreSQL until a request has its whole answer. */
final class PostgresAnswers {

    private final Session session;

    /** The types of the messages that have no answer yet. The messages that the link has added have small letters. */
    private final Deque<Character> open = new ArrayDeque<>();

    /** After an error, the server ignores all messages until the next Sync. */
    private boolean isSkipping;

    private boolean isUnsynced;
    private boolean isInBlock;
    private boolean wantsRows;
    private boolean wantsSync;
    private long taggedCount;
    private BitSet ownResults = new BitSet();
    private int resultIndex;

    PostgresAnswers(Session session) {
        this.session = session;
    }

    void expectLogin() {
        open.add('Q');
    }

    /** The sets are as in {@link PostgresAdditions}. */
    void expect(ByteBuffer request, BitSet ownMessages, BitSet ownResults) {
        this.ownResults = ownResults;
        resultIndex = 0;
        taggedCount = 0;
        int number = 0;
        for (int index = 0; index < request.limit(); index += PostgresMessages.sizeAt(request, index)) {
            char type = (char) request.get(index);
            if (type == 'S' || (!isSkipping && "PBDECQF".indexOf(type) >= 0)) {
                open.add(ownMessages.get(number) ? Character.toLowerCase(type) : type);
                isUnsynced = true;
                session.isInTransaction |= type == 'B';
            }
            number++;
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

    /** Reads a message if it answers an addition of the link, and returns whether it does. The client must get all errors. */
    boolean readOwn(ByteBuffer message) {
        char type = (char) message.get(0);
        boolean isOwn =
                isAt('Q') ? ownResults.get(resultIndex) : !open.isEmpty() && Character.isLowerCase(open.getFirst());
        if (!isOwn || "123TDC".indexOf(type) < 0) {
            return false;
        }
        if (type == 'D') {
            session.hasWritten = Optional.of(message.getInt(HEAD_BYTES + Short.BYTES) >= 0);
        } else if (!isAt('Q')) {
            open.remove();
        } else if (type == 'C') {
            resultIndex++;
        }
        return true;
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
        resultIndex += isAt('Q') ? 1 : 0;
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
