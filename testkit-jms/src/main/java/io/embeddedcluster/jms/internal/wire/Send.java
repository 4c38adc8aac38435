package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import java.util.ArrayList;
import java.util.List;

/** A message of a client, and the fate of its receipt. In a transaction, the receipt is the answer to the commit. Threading: any thread. */
public final class Send {

    private final String destination;
    private final String messageId;
    private final List<Runnable> steps = new ArrayList<>(1);
    private volatile Answer answer = Answer.WAITING;
    private volatile boolean isRefused;

    Send(String destination, String messageId) {
        this.destination = destination;
        this.messageId = messageId;
    }

    /** {@return the name of the queue or topic} */
    public String destination() {
        return destination;
    }

    /** {@return the {@code JMSMessageID}; empty if the frame has none} */
    public String messageId() {
        return messageId;
    }

    /** {@return what has become of the receipt so far} */
    public Answer answer() {
        return answer;
    }

    /** {@return whether the broker has answered with an error, or the client has rolled the message back} */
    public boolean isRefused() {
        return isRefused;
    }

    /** Runs a step when the answer no longer waits; at once if this is so already. */
    public void whenSettled(Runnable step) {
        synchronized (this) {
            if (answer == Answer.WAITING) {
                steps.add(step);
                return;
            }
        }
        step.run();
    }

    /** Only the first call counts. */
    void settle(Answer fate) {
        synchronized (this) {
            if (answer != Answer.WAITING) {
                return;
            }
            answer = fate;
        }
        steps.forEach(Runnable::run);
    }

    void refuse() {
        isRefused = true;
        settle(Answer.LOST);
    }
}
