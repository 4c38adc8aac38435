package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * The requests of one connection that have no reply yet, in their order. While a rule of the edge delays or holds a request, or after it
 * has dropped a request, all later requests wait here unserved.
 *
 * <p>Replies are sent in the order of the requests. The rules of the edge decide on each reply. A reply that is delayed or
 * dropped holds back all later replies. Watch events overtake a dropped reply, but not a delayed one, because that reply may
 * tell the client that its watch is set.
 *
 * <p>Threading: the node's event loop.
 */
final class RequestQueue {

    private final Host host;
    private final LongSupplier lastZxid;
    private final ClientConnection client;
    private final Deque<PendingReply> served = new ArrayDeque<>();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Deque<Runnable> delayedEvents = new ArrayDeque<>();
    private boolean requestWithheld;
    private boolean answerWithheld;
    private boolean answerLate;

    /** Creates an empty queue. {@code lastZxid} returns the last transaction that this server has applied. */
    RequestQueue(Host host, LongSupplier lastZxid, ClientConnection client) {
        this.host = host;
        this.lastZxid = lastZxid;
        this.client = client;
    }

    /** {@return the number of requests without a reply} */
    int size() {
        return served.size() + waiting.size();
    }

    // ---- requests

    /** Serves a request as soon as no earlier one is held back. */
    void runInOrder(Runnable request) {
        if (requestWithheld) {
            waiting.add(request);
            client.limitRequests();
        } else {
            request.run();
        }
    }

    /** Holds back all later requests. */
    void holdBack() {
        requestWithheld = true;
    }

    /** Serves a request that was held back, and then the requests that came after it. */
    void goOn(Runnable request) {
        requestWithheld = false;
        request.run();
        while (!requestWithheld && !client.isClosed() && !waiting.isEmpty()) {
            waiting.removeFirst().run();
        }
        client.limitRequests();
    }

    // ---- answers

    /** {@return whether the client has closed its session and waits for the reply} */
    boolean endsSession() {
        return served.stream().anyMatch(pending -> pending.op() == OpCode.CLOSE_SESSION);
    }

    /** Adds a request that is being served. */
    void add(PendingReply pending) {
        served.add(pending);
        answer();
    }

    /** Sends all replies that are ready, up to the first one that is not. */
    void answer() {
        while (!client.isClosed()
                && !answerWithheld
                && !served.isEmpty()
                && served.getFirst().isReady()) {
            PendingReply first = served.getFirst();
            if (first.isMoved()) {
                client.close("session moved");
                return;
            }
            long zxid = lastZxid.getAsLong();
            ByteBuffer frame = first.frame(zxid);
            InstalledRules rules = host.edge().rules();
            if (rules == null) {
                send(frame, zxid);
            } else {
                new ReadyAnswer(first, frame, zxid).release(client.edgeRequest(first.op(), first.path()));
            }
        }
        client.limitRequests();
    }

    private void send(ByteBuffer frame, long zxid) {
        PendingReply first = served.removeFirst();
        client.respond(frame);
        client.answered(first, zxid);
        if (first.op() == OpCode.CLOSE_SESSION) {
            client.close(null);
        }
    }

    /** Sends a watch event, after a delayed reply if there is one. */
    void event(Runnable sending) {
        if (answerLate) {
            delayedEvents.add(sending);
        } else {
            sending.run();
        }
    }

    /** The next reply at the edge. */
    private final class ReadyAnswer extends ClientPassage {

        private final PendingReply pending;
        private final ByteBuffer frame;
        private final long zxid;

        ReadyAnswer(PendingReply pending, ByteBuffer frame, long zxid) {
            super(host, RequestQueue.this.client);
            this.pending = pending;
            this.frame = frame;
            this.zxid = zxid;
        }

        @Override
        protected void pass() {
            send(frame, zxid);
        }

        @Override
        protected void stop(boolean isForEver) {
            answerWithheld = true;
            answerLate = !isForEver;
        }

        @Override
        void resume() {
            answerWithheld = false;
            answerLate = false;
            pass();
            while (!client.isClosed() && !delayedEvents.isEmpty()) {
                delayedEvents.removeFirst().run();
            }
            answer();
        }

        @Override
        protected void refuse(String name) {
            send(pending.error(zxid, ZkErrorCode.valueOf(name)), zxid);
        }
    }
}
