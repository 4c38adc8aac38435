package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The answer to one send, which can come later. A future would swallow the exceptions of its callbacks. Threading: any thread. */
final class Receipt {

    private final List<Consumer<Answer>> callbacks = new ArrayList<>(2);
    private volatile Answer answer;

    Receipt(Answer answer) {
        this.answer = answer;
    }

    Answer answer() {
        return answer;
    }

    /** Runs the callback when the answer no longer waits; at once if this is so already. */
    void whenSettled(Consumer<Answer> callback) {
        synchronized (this) {
            if (answer == Answer.WAITING) {
                callbacks.add(callback);
                return;
            }
        }
        callback.accept(answer);
    }

    /** Ends the wait. The account calls this once. */
    void settle(Answer fate) {
        synchronized (this) {
            answer = fate;
        }
        callbacks.forEach(callback -> callback.accept(fate));
        callbacks.clear();
    }
}
