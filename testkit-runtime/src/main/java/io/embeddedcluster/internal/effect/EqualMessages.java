package io.embeddedcluster.internal.effect;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides how many messages the stored messages with one name and equal contents are, and so how many effects they need.
 *
 * <ul>
 *   <li>A message is a copy if it has the id of an earlier message, if a server has moved it, or if the message before it got no confirmation.
 *   <li>The other messages of the first sender are separate messages, if no fault came between them.
 *   <li>Otherwise the history does not show whether an application has repeated a message. A later sender may have put the first message back.
 * </ul>
 *
 * @param messages without the copies, oldest first
 * @param leastCount so many of them are certainly separate messages
 * @param dueCount so many of them have a confirmation, for themselves or for a copy
 */
public record EqualMessages<T>(List<T> messages, int leastCount, int dueCount) {

    /** Ends the story of a message whose second delivery has come with a second effect. */
    public static final String REDELIVERY = "any message can come again, so the application must recognize it";

    /**
     * How a message came to its server.
     *
     * @param id equal only for copies
     * @param sender equal for the messages of one client to one topic or queue
     * @param isConfirmed also true if the sender has asked for no confirmation
     * @param isMoved whether a server has taken the message from another place
     */
    public record Origin(Object id, Object sender, long micros, boolean isConfirmed, boolean isMoved) {}

    /** {@return messages that count as one, because the test has given them one name} */
    public static <T> EqualMessages<T> asOne(List<T> stored) {
        List<T> first = stored.stream().limit(1).toList();
        return new EqualMessages<>(first, first.size(), first.size());
    }

    /** {@return the separate messages among these stored messages, which are sorted by time} */
    public static <T> EqualMessages<T> of(List<T> stored, Function<T, Origin> originOf, FaultTimes faults) {
        if (stored.size() < 2) {
            return asOne(stored);
        }
        List<T> messages = new ArrayList<>();
        Set<Object> ids = new HashSet<>();
        Object firstSender = originOf.apply(stored.get(0)).sender();
        int ofFirstSender = 0;
        boolean lacksConfirmation = false;
        for (T message : stored) {
            Origin origin = originOf.apply(message);
            boolean isKnown = !ids.add(origin.id()) || (origin.isMoved() && !messages.isEmpty());
            if (isKnown || lacksConfirmation) {
                lacksConfirmation &= origin.isMoved() || !origin.isConfirmed();
            } else {
                messages.add(message);
                ofFirstSender += origin.sender().equals(firstSender) ? 1 : 0;
                lacksConfirmation = !origin.isConfirmed();
            }
        }
        boolean isDisturbed = ofFirstSender > 1
                && faults.hasFault(
                        originOf.apply(messages.get(0)).micros(),
                        originOf.apply(messages.get(messages.size() - 1)).micros());
        return new EqualMessages<>(
                messages, isDisturbed ? 1 : ofFirstSender, messages.size() - (lacksConfirmation ? 1 : 0));
    }

    /** {@return the end of a sentence about some effects, if they are certainly too few} */
    public Optional<String> shortage(int effectCount) {
        int needed = Math.min(leastCount, dueCount);
        return Optional.of(
                        " only " + times(effectCount) + ", but it has " + needed
                                + " separate causes (expected: one effect each, or namedBy if equal messages are one piece of work)")
                .filter(any -> effectCount < needed);
    }

    /** {@return whether so many effects are certainly too many} */
    public boolean isExceededBy(int effectCount) {
        return effectCount > Math.max(1, messages.size());
    }

    /** {@return whether so many effects keep a guarantee only if some of these messages are copies, or only if they are not} */
    public boolean isInDoubt(int effectCount, Guarantee guarantee) {
        boolean mayBeTooMany = guarantee == Guarantee.EXACTLY_ONCE && effectCount > leastCount;
        return leastCount < messages.size()
                && shortage(effectCount).isEmpty()
                && (effectCount < dueCount || (mayBeTooMany && !isExceededBy(effectCount)));
    }

    /** {@return whether it is known to which message each effect belongs} */
    public boolean matches(int effectCount) {
        return messages.size() == 1 || (leastCount == messages.size() && effectCount == leastCount);
    }

    /** {@return the messages of the first effects, in their order; only the first message unless the effects {@linkplain #matches match}} */
    public List<T> ofFirstEffects(int effectCount) {
        return matches(effectCount) ? messages : messages.stream().limit(1).toList();
    }

    /** {@return why a check has no result for these messages} */
    public String doubt() {
        return "it has " + messages.size()
                + " equal causes, and the history does not show which effect belongs to which cause"
                + " (expected: an id in each cause, or namedBy if equal messages are one piece of work)";
    }

    /** {@return a number of times in words} */
    public static String times(long count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }
}
