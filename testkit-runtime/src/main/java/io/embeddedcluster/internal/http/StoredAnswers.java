package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Does for a stub what a real service does by itself: the repeat of an idempotent request changes nothing. A stub would count the repeat, or would use
 * up its next answer. So the link itself answers a repeat in two situations:
 *
 * <ul>
 *   <li>A fault has kept the first answer from its client.
 *   <li>The request is a write that has succeeded. It has the same idempotency key, or its sender has sent no other write to its path since.
 * </ul>
 */
final class StoredAnswers {

    /**
     * The number of HTTP responses that one proxy of the testkit stores, so that it can answer a repeated request itself. With more,
     * the proxy forgets the oldest response. A repeat of that request then reaches your stub.
     */
    @Limit("HTTP links")
    private static final int MOST_ANSWERS = 1_000;

    /**
     * The total size of the HTTP responses that one proxy of the testkit stores, so that it can answer a repeated request itself. The
     * limit is an eighth of the heap if that is less. Beyond the limit, the proxy forgets the oldest response. A repeat of that
     * request then reaches your stub.
     */
    @Limit("HTTP links")
    private static final int MOST_BYTES = 64 << 20;

    private final Predicate<String> doesRepeatOnce;
    private final List<Answer> oldestFirst = new ArrayList<>();
    private final Set<String> repeatedMoments = ConcurrentHashMap.newKeySet();

    /** @param doesRepeatOnce whether the second situation counts at a moment */
    StoredAnswers(Predicate<String> doesRepeatOnce) {
        this.doesRepeatOnce = doesRepeatOnce;
    }

    /** {@return the moments at which the second situation has come, whether it has counted or not} Threading: any thread. */
    Set<String> repeatedMoments() {
        return Set.copyOf(repeatedMoments);
    }

    // Reference http#repeated-requests: a read, such as a `GET` | if a fault has dropped the stub's first answer | this
    // first answer
    // Reference http#repeated-requests: a `PUT` | if a fault has dropped the stub's first answer. Also if the first
    // `PUT` has succeeded, and the same client has not written to this path since | the stub's first answer
    // Reference http#repeated-requests: a `DELETE` | if a fault has dropped the stub's first answer. Also if the first
    // `DELETE` has succeeded, and the same client has not written to this path since | 404 if the first `DELETE` has
    // succeeded, and else the stub's first answer
    // Reference http#repeated-requests: a write with an [idempotency key](#idempotency-keys) | if a fault has dropped
    // the stub's first answer, or the first request has succeeded | the stub's first answer. A client that reuses its
    // key with another body gets the status 422
    // Reference http#repeated-requests: a `POST` or `PATCH` without an idempotency key | never | a new answer from the
    // stub, which sees the request twice, as the real service would
    // Reference http#repeated-requests: If a broker delivers a message twice, your application may send the same `GET`
    // twice, and both reach the stub. So let the stub answer a read any number of times.
    /** {@return the answer to an earlier request, if the link must answer this request by itself} The stub can still be busy with it. */
    Optional<Answer> find(HttpCall call) {
        return latest(call.identity()::repeats)
                .or(() -> latest(call.identity()::reusesKeyOf))
                .filter(answer -> answer.isOwed || (!call.isSafe() && !answer.hasFailed && countsRepeat(call)));
    }

    private Optional<Answer> latest(Predicate<RequestIdentity> isWanted) {
        return oldestFirst.reversed().stream()
                .filter(answer -> isWanted.test(answer.identity))
                .findFirst();
    }

    // Reference http#repeated-requests: Some applications send the same successful write twice even without a fault,
    // and their tests expect both calls at the stub. An exploration notices this in its runs without faults. The proxy
    // then passes the second write on to the stub. It answers this write itself only if a fault has dropped the first
    // answer.
    // Reference http#repeated-requests: If you [add the proxy yourself with
    // `World.httpLink`](../http.md#in-a-plain-test), it answers each repeat of a successful idempotent write, such as a
    // `PUT`. The stub never sees the repeat, even in a run without faults.
    private boolean countsRepeat(HttpCall call) {
        if (repeatedMoments.size() < MOST_ANSWERS) {
            repeatedMoments.add(call.moment());
        }
        return doesRepeatOnce.test(call.moment());
    }

    /** Notes that the stub gets a request, and returns the place for its answer. */
    Answer begin(HttpCall call) {
        Answer answer = new Answer(call);
        if (!call.isSafe()) {
            oldestFirst.removeIf(answer::overwrites);
            answer.store();
        }
        return answer;
    }

    private void trim() {
        long sizeBytes = oldestFirst.stream()
                .mapToLong(answer -> answer.bytes.sizeBytes())
                .sum();
        while (oldestFirst.size() > MOST_ANSWERS || sizeBytes > HeapShare.limit(MOST_BYTES)) {
            sizeBytes -= oldestFirst.removeFirst().bytes.sizeBytes();
        }
    }

    /** The answer of the stub to one request. */
    final class Answer {

        private final RequestIdentity identity;
        private final String path;
        private final WaitingBytes bytes = new WaitingBytes();
        private final List<Runnable> repeats = new ArrayList<>();
        private boolean isKept;
        private boolean isComplete;
        private boolean hasFailed;
        private boolean isOwed;

        private Answer(HttpCall call) {
            identity = call.identity();
            path = call.path();
            isKept = call.isIdempotent();
        }

        private boolean overwrites(Answer earlier) {
            return earlier.identity.key().isEmpty()
                    && earlier.path.equals(path)
                    && earlier.identity.sender().equals(identity.sender());
        }

        private void store() {
            if (isKept) {
                oldestFirst.removeIf(earlier -> identity.repeats(earlier.identity));
                oldestFirst.add(this);
            }
        }

        /** {@return whether a repeat may need the rest of this answer} */
        boolean isAwaited() {
            return isKept && !isComplete;
        }

        void add(ByteBuffer more) {
            if (isAwaited() && bytes.sizeBytes() + more.remaining() > IncomingRequest.MOST_BYTES) {
                forget();
            } else if (isAwaited()) {
                bytes.add(more);
            }
        }

        void complete(int status) {
            isComplete = true;
            hasFailed = status / 100 != 2;
            trim();
            wakeRepeats();
        }

        /** The answer will never be complete, so a repeat goes to the stub. */
        void forget() {
            isKept = false;
            oldestFirst.remove(this);
            wakeRepeats();
        }

        private void wakeRepeats() {
            List<Runnable> due = List.copyOf(repeats);
            repeats.clear();
            due.forEach(Runnable::run);
        }

        /** A fault has kept this answer from its client. */
        void owe() {
            isOwed = true;
            store();
        }

        /** Runs a task when this answer is no longer {@linkplain #isAwaited awaited}. */
        void whenKnown(Runnable task) {
            repeats.add(task);
        }

        /** {@return all bytes with which a real service answers a later request} This answer must be complete. */
        ByteBuffer answerTo(HttpCall later) {
            if (later.identity().reusesKeyOf(identity)) {
                return withoutBody("422 Unprocessable Content");
            }
            isOwed = false;
            boolean isGone = later.method().equals("DELETE") && identity.key().isEmpty() && !hasFailed;
            return isGone ? withoutBody("404 Not Found") : bytes.waiting();
        }

        private static ByteBuffer withoutBody(String status) {
            return StandardCharsets.ISO_8859_1.encode("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n");
        }
    }
}
