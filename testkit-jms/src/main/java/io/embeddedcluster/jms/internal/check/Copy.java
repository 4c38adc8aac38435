package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import org.jspecify.annotations.Nullable;

/** One message in one queue. Threading: under the lock of the ledger. */
final class Copy {

    /** A step of the message, with its client and the term of its broker. */
    record Step(MessageStep.Kind kind, Term term, String client, String party, long micros) {}

    final String id;
    final String jmsId;
    final String body;
    final boolean isPersistent;

    /** Whether the broker itself has put the message into the queue, for example as a dead letter. */
    final boolean isMoved;

    /** The messages of one lane must reach a consumer in their order; empty if the message has no such promise. */
    final String lane;

    final Step sent;
    Receipt receipt;

    @Nullable
    Step delivered;

    @Nullable
    Step left;

    /** Whether a later broker has had the message again after it had left. */
    boolean isBack;

    boolean isMissing;

    /** Whether an XA transaction has prepared its acknowledgement since the last delivery. A broker hides such a message, also after a restart. */
    boolean isPrepared;

    Copy(MessageStep step, Step sent, Receipt receipt) {
        StoredMessage message = step.message();
        this.id = message.id();
        this.jmsId = message.jmsId();
        this.body = RecordText.of(message.fields().getOrDefault(StoredMessage.BODY, ""));
        this.isPersistent = message.isPersistent();
        this.isMoved = step.clientPort() == 0;
        this.lane = step.lane().isEmpty() ? "" : step.clientPort() + " " + step.lane();
        this.sent = sent;
        this.receipt = receipt;
    }

    Answer answer() {
        return receipt.answer();
    }

    /** {@return whether the message must survive the end of its broker} */
    boolean isPromised() {
        return isPersistent && answer() == Answer.SENT;
    }

    /** {@return the last term in which a broker is known to have had the message} */
    Term lastTerm() {
        return delivered == null ? sent.term() : delivered.term();
    }

    @Override
    public String toString() {
        return "message " + RecordText.quoted(body);
    }
}
