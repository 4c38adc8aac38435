package io.embeddedcluster.internal.host.live;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The time in which a machine has vanished. Its ports ignore new connections, and its answers on old connections wait until it is back.
 *
 * <p>Threading: the machine's event loop.
 */
final class Silence {

    /** If more answers wait, the oldest answer is dropped. Its peer has given up long ago. */
    private static final int MAX_ANSWERS = 100_000;

    private final ClientPort port;
    private final Deque<Runnable> answers = new ArrayDeque<>();

    /** @param port ignores clients, and stays open until the silence ends */
    Silence(ClientPort port) {
        this.port = port;
    }

    void whenOver(Runnable answer) {
        if (answers.size() == MAX_ANSWERS) {
            answers.removeFirst();
        }
        answers.addLast(answer);
    }

    void end() {
        port.close();
        answers.forEach(Runnable::run);
    }
}
