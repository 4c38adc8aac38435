package io.embeddedcluster.zeromq.internal.message;

import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.queue.Mishap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts what has become of each message that has reached the link. It needs no history, and tells the history if that is on. */
public final class MessageLedger {
    private static final int NAMED_MESSAGES = 10;

    /** What the link can do to a message. */
    private static final List<Mishap> MISHAPS = List.of(Mishap.LOST, Mishap.DOUBLED, Mishap.REORDERED);

    /** The messages with one mishap. */
    private static final class Victims {
        private final List<String> first = new ArrayList<>();
        private long count;
    }

    private final String link;
    private final EventJournal journal;
    private final LinkHistory history;
    private final Map<Mishap, Victims> victims = new TreeMap<>();

    /** Why the link cannot read connections of the present test. */
    private final Set<String> obstacles = new TreeSet<>();

    /** The obstacle of each unreadable connection that is still open. */
    private final List<String> openObstacles = new ArrayList<>();

    private long passedCount;
    private long insideCount;
    private long endedCount;
    private boolean hasAcceptedInVain;

    MessageLedger(String link, EventJournal journal, LinkHistory history) {
        this.link = link;
        this.journal = journal;
        this.history = history;
    }

    /** {@return the time of the link} */
    public long nowMicros() {
        return journal.tick();
    }

    /** Counts a message that {@link #passed} or {@link #lost} will get. */
    public synchronized void arrived(LinkMessage message) {
        insideCount++;
        history.arrived(message);
    }

    /** Counts a message that is about to leave the link. */
    public synchronized void passed(LinkMessage message, int copyCount, boolean isOvertaken) {
        insideCount--;
        passedCount++;
        history.passed(message, copyCount);
        if (copyCount > 1) {
            add(Mishap.DOUBLED, message, "has passed twice: a fault doubled it");
        }
        if (isOvertaken) {
            add(Mishap.REORDERED, message, "has passed after a later message: a fault delayed it");
        }
    }

    /** Counts a message that will never leave the link. The reason is a sentence. */
    public synchronized void lost(LinkMessage message, String reason) {
        insideCount--;
        history.lost(message, reason);
        add(Mishap.LOST, message, "is lost: " + reason);
    }

    private void add(Mishap mishap, LinkMessage message, String story) {
        Victims same = victims.computeIfAbsent(mishap, none -> new Victims());
        if (same.count++ < NAMED_MESSAGES) {
            same.first.add(message.text());
        }
        history.mishap(mishap, message, story);
    }

    /** Counts the end of a connection that could carry messages. */
    public synchronized void connectionEnded() {
        endedCount++;
    }

    /** Notes a connection that TCP would have refused. JeroMQ queues messages for it before any handshake, and can drop them. */
    public synchronized void acceptedInVain() {
        hasAcceptedInVain = true;
    }

    /** Notes a connection whose messages the link cannot count. The reason is the end of a sentence. */
    public synchronized void unreadable(String reason) {
        obstacles.add(reason);
        openObstacles.add(reason);
    }

    /** Notes the end of a connection that {@link #unreadable} has got. */
    public synchronized void unreadableEnded(String reason) {
        openObstacles.remove(reason);
    }

    synchronized Optional<String> obstacle() {
        return obstacles.stream().findFirst();
    }

    synchronized Optional<String> openObstacle() {
        return openObstacles.stream().findFirst();
    }

    /** Forgets all but the messages that still wait in the link, and the connections that are still open. */
    public synchronized void forget() {
        victims.clear();
        obstacles.retainAll(openObstacles);
        passedCount = 0;
        endedCount = 0;
        hasAcceptedInVain = false;
    }

    /** {@return what the link knows and what it cannot know, in one line} */
    public String summary() {
        boolean hasByteFaults = journal.droppedCount() > 0
                || journal.entries().stream()
                        .flatMap(entry -> FaultStep.of(entry, FaultStep.Begin.class).stream())
                        .anyMatch(begin -> begin.effect() != FaultStep.Effect.FIRINGS);
        synchronized (this) {
            StringBuilder text = new StringBuilder("messages at " + link + ": " + passedCount + " passed");
            for (Mishap mishap : MISHAPS) {
                Victims same = victims.getOrDefault(mishap, new Victims());
                text.append(", ")
                        .append(
                                mishap == Mishap.LOST && same.count == 0 && hasAcceptedInVain
                                        ? "an unknown number lost"
                                        : mishap.counted(same.count));
                if (same.count > 0) {
                    text.append(" (")
                            .append(String.join(", ", same.first))
                            .append(same.count > NAMED_MESSAGES ? ", …)" : ")");
                }
            }
            text.append(insideCount == 0 ? "" : ", " + insideCount + " waiting");
            if (endedCount > 0 || hasByteFaults) {
                text.append(
                        "; more may be lost on a connection that has ended or has had a fault, before or after the link counted them");
            }
            if (hasAcceptedInVain) {
                text.append(
                        "; the link accepted a connection while no socket was bound, and the sender may have dropped the messages for this connection");
            }
            obstacles.forEach(reason -> text.append("; the link cannot count the messages of a connection, because ")
                    .append(reason));
            return text.toString();
        }
    }
}
