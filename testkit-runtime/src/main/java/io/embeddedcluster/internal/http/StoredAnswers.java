package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Does for a stub what a real service does by itself: the repeat of an idempotent request changes nothing. A stub would count the repeat, or would use
 * up its next answer. So a repeat gets the stored answer in two situations:
 *
 * <ul>
 *   <li>A fault has kept this answer from its client.
 *   <li>The request is a write that has succeeded. It has the same idempotency key, or no other write to its path has come since.
 * </ul>
 */
final class StoredAnswers {

    /** Beyond these limits, the oldest answers go. */
    private static final int MOST_ANSWERS = 1_000;

    private static final long MOST_BYTES = 4L * IncomingRequest.MOST_BYTES;

    private final Predicate<String> doesRepeatOnce;
    private final Map<String, Answer> byIdentity = new LinkedHashMap<>();
    private final Set<String> repeatedMoments = ConcurrentHashMap.newKeySet();

    /** @param doesRepeatOnce whether the second situation counts at a moment */
    StoredAnswers(Predicate<String> doesRepeatOnce) {
        this.doesRepeatOnce = doesRepeatOnce;
    }

    /** {@return the moments at which the second situation has come, whether it has counted or not} Threading: any thread. */
    Set<String> repeatedMoments() {
        return Set.copyOf(repeatedMoments);
    }

    /** {@return the answer to an earlier request, if this request must get it} The stub can still be busy with it. */
    Optional<Answer> find(HttpCall call) {
        return call.identity()
                .map(byIdentity::get)
                .filter(answer -> answer.isOwed || (!call.isSafe() && !answer.hasFailed && countsRepeat(call)));
    }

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
            byIdentity.values().removeIf(earlier -> !earlier.hasKey && earlier.path.equals(answer.path));
            answer.store();
        }
        return answer;
    }

    private void trim() {
        long sizeBytes = byIdentity.values().stream()
                .mapToLong(answer -> answer.bytes.sizeBytes())
                .sum();
        Iterator<Answer> oldestFirst = byIdentity.values().iterator();
        while (byIdentity.size() > MOST_ANSWERS || sizeBytes > MOST_BYTES) {
            sizeBytes -= oldestFirst.next().bytes.sizeBytes();
            oldestFirst.remove();
        }
    }

    /** The answer of the stub to one request. */
    final class Answer {

        private final Optional<String> identity;
        private final String path;
        private final boolean hasKey;
        private final WaitingBytes bytes = new WaitingBytes();
        private final List<Runnable> repeats = new ArrayList<>();
        private boolean isKept;
        private boolean isComplete;
        private boolean hasFailed;
        private boolean isOwed;

        private Answer(HttpCall call) {
            identity = call.identity();
            path = call.path();
            hasKey = call.idempotencyKey().isPresent();
            isKept = identity.isPresent();
        }

        private void store() {
            identity.filter(any -> isKept).ifPresent(name -> byIdentity.put(name, this));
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
            identity.ifPresent(name -> byIdentity.remove(name, this));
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

        /** {@return all bytes of the complete answer, which is then no longer owed} */
        ByteBuffer repeat() {
            isOwed = false;
            return bytes.waiting();
        }
    }
}
