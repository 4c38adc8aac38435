package io.embeddedcluster.history;

import io.embeddedcluster.internal.text.Shown;
import java.util.List;

/**
 * Something in a history that can hurt an application, such as a record that was lost or delivered twice.
 *
 * @param name the kind of finding, for example {@code lost-write}
 * @param status whether the client had a promise that this would not happen
 * @param story what happened and why, in one line
 * @param subject the partition or the group, as in {@link Operation#subject}; empty if the finding is about the whole history
 * @param client the client that was affected; empty if it is unknown
 * @param beginMicros when the first operation of the story began, as in {@link Operation#beginMicros}
 * @param endMicros when the story ended: with its last operation, or with the election or the abort that decided it
 * @param causes the last few entries of the journal about its nodes, clients, partition or group, oldest first: faults, elections,
 *     truncations, rebalances and aborts that happened or were in force during the story
 */
public record Finding(
        String name,
        Status status,
        String story,
        String subject,
        String client,
        long beginMicros,
        long endMicros,
        List<JournalEntry> causes) {

    /** Copies the list. The story loses its secrets and its control characters. */
    public Finding {
        story = Shown.line(story);
        causes = List.copyOf(causes);
    }

    /** How a finding counts for a check. */
    public enum Status {
        /** A promise was broken, so a check fails. */
        BROKEN,
        /** The history does not suffice for a result, so a check fails too. The story has the reason. */
        UNKNOWN,
        /** The settings of the client or the topic allow it. The application must cope with it. */
        ALLOWED
    }

    @Override
    public String toString() {
        return name + ": " + story;
    }
}
