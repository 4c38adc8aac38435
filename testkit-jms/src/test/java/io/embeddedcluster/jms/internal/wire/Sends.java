package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.queue.QueueEvent.Answer;

/** Lets tests of other packages play the part of the relay. */
public final class Sends {

    private Sends() {}

    public static Send waiting(String messageId) {
        return new Send("orders", messageId);
    }

    public static void settle(Send send, Answer answer) {
        send.settle(answer);
    }
}
