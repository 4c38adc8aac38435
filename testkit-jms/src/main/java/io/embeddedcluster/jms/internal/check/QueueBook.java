package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.Recent;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.check.Copy.Step;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one queue must have, and the last messages that have left it. Threading: under the lock of the ledger.
 *
 * @spec https://github.com/jakartaee/messaging/blob/3.1.0-RELEASE/spec/src/main/asciidoc/messaging-spec.adoc Jakarta Messaging 3.1: Message order, Duplicate delivery of messages, Duplicate production of messages, JMSRedelivered
 */
final class QueueBook {

    private record Turn(String lane, String client, String consumer) {}

    final QueueName queue;
    final String label;
    final Map<String, Copy> present = new LinkedHashMap<>();
    final Recent<String, Copy> gone = new Recent<>();
    long storedCount;

    private final Mishaps mishaps;
    private final Recent<String, Copy> byContents = new Recent<>();

    /** Each later message with an equal earlier one that its producer has repeated. Only a look into the queue shows whether both were stored. */
    private final Map<Copy, Copy> repeats = new LinkedHashMap<>();

    /** The youngest message of a lane that a consumer has got. */
    private final Recent<Turn, Copy> furthest = new Recent<>();

    private @Nullable Step firstDelivery;
    private boolean hasSeveralConsumers;

    QueueBook(QueueName queue, Mishaps mishaps) {
        this.queue = queue;
        this.label = MessageLedger.label(queue);
        this.mishaps = mishaps;
    }

    /** @param contents equal for messages with equal bodies and properties */
    void sent(Copy copy, String contents) {
        Copy same = present.get(copy.id);
        if (same != null) {
            // Classic takes its ids from the client, and stores a repeated id only if it lacks the message.
            same.receipt = same.answer() == Answer.SENT ? same.receipt : copy.receipt;
        } else if (gone.get(copy.id).filter(earlier -> !earlier.isMissing).isEmpty()) {
            present.put(copy.id, copy);
            storedCount++;
            byContents
                    .put(contents, copy)
                    .filter(earlier ->
                            !copy.isMoved && (hasSameJmsId(earlier, copy) || earlier.answer() == Answer.LOST))
                    .ifPresent(earlier -> repeats.put(copy, earlier));
        }
    }

    private static boolean hasSameJmsId(Copy one, Copy other) {
        return !one.jmsId.isEmpty() && one.jmsId.equals(other.jmsId);
    }

    void delivered(String id, Step step, boolean isRedelivered) {
        firstDelivery = firstDelivery == null ? step : firstDelivery;
        hasSeveralConsumers |= !isSameConsumer(firstDelivery, step);
        Optional.ofNullable(present.get(id)).or(() -> gone.get(id)).ifPresent(copy -> {
            judgeRepetition(copy, step, isRedelivered);
            judgeOrder(copy, step);
            copy.isBack |= copy.left != null && copy.left.term() != step.term();
            copy.isMissing = false;
            copy.isPrepared = false;
            copy.delivered = step;
        });
    }

    private static boolean isSameConsumer(Step one, Step other) {
        return one.term() == other.term()
                && one.client().equals(other.client())
                && one.party().equals(other.party());
    }

    /** JMS allows a second delivery after a failure, because a consumer does not learn whether the broker has stored its acknowledgement. */
    private void judgeRepetition(Copy copy, Step step, boolean isRedelivered) {
        Step earlier = copy.delivered;
        if (earlier == null || (earlier.term() == step.term() && !isRedelivered)) {
            return;
        }
        boolean wasAcknowledged = copy.left != null && copy.left.kind() == MessageStep.Kind.ACKNOWLEDGED;
        mishaps.add(
                Mishap.REDELIVERED,
                false,
                queue,
                copy,
                step,
                "went from " + label + " to client " + step.client() + " again"
                        + (isRedelivered ? "" : ", without the flag JMSRedelivered") + ": "
                        + (earlier.term() == step.term()
                                ? step.term() + " had no final acknowledgement of client " + earlier.client()
                                : earlier.term().ending() + " before it had "
                                        + (wasAcknowledged ? "stored the" : "a final") + " acknowledgement of client "
                                        + earlier.client()));
    }

    /** A message that one consumer gives back reaches the next consumer after younger messages. */
    private void judgeOrder(Copy copy, Step step) {
        if (copy.lane.isEmpty() || (copy.delivered != null && isSameConsumer(copy.delivered, step))) {
            return;
        }
        Turn turn = new Turn(copy.lane, step.client(), step.party());
        Optional<Copy> younger = furthest.get(turn)
                .filter(other -> other.sent.micros() > copy.sent.micros() && other.lastTerm() == step.term());
        if (younger.isEmpty()) {
            furthest.put(turn, copy);
            return;
        }
        boolean isBroken = !hasSeveralConsumers && copy.sent.term() == step.term();
        mishaps.add(
                Mishap.REORDERED,
                isBroken,
                queue,
                copy,
                step,
                "went from " + label + " at " + step.term() + " to client " + step.client() + " after the younger "
                        + younger.get() + " of the same producer"
                        + (copy.delivered == null
                                ? ""
                                : ": client " + copy.delivered.client()
                                        + " had got it first, and had not acknowledged it"));
    }

    void left(String id, Step step) {
        Optional.ofNullable(present.remove(id)).or(() -> gone.get(id)).ifPresent(copy -> {
            copy.isBack |= copy.left != null && copy.left.term() != step.term();
            copy.isMissing = false;
            copy.left = step;
            gone.put(id, copy);
        });
    }

    /** Takes out a message that the broker lacks although no step has removed it. */
    void miss(Copy copy) {
        present.remove(copy.id);
        copy.isMissing = true;
        gone.put(copy.id, copy);
    }

    /** Judges the repeated messages that came before a look into the queue. */
    void judgeRepeats(long readMicros) {
        repeats.entrySet().removeIf(repeat -> {
            Copy later = repeat.getKey();
            Copy earlier = repeat.getValue();

            if (later.sent.micros() > readMicros) {
                return false;
            }
            if (!earlier.isMissing && !later.isMissing) {
                mishaps.add(
                        Mishap.DOUBLED,
                        false,
                        queue,
                        earlier,
                        later.sent,
                        "came into " + label + " twice: " + earlier.sent.term() + " had stored it, but "
                                + (earlier.answer() == Answer.LOST
                                        ? "its confirmation never left"
                                        : "the client has sent it again"));
            }
            return true;
        });
    }
}
