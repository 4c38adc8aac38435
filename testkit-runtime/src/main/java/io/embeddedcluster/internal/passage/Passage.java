package io.embeddedcluster.internal.passage;

import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.host.Host;
import java.time.Duration;

/**
 * One request or response at the edge of a node. This class asks the rules of the edge, and carries out their verdict. A server supplies only the steps
 * that depend on its protocol.
 *
 * <p>Threading: the event loop of the node.
 */
public abstract class Passage {

    private final Host host;

    /** Makes a passage that has not begun. */
    protected Passage(Host host) {
        this.host = host;
    }

    /** Lets the rules decide about a request before the server sees it. */
    public final void admit(EdgeRequest request) {
        InstalledRules rules = host.edge().rules();
        (rules == null ? RequestVerdict.PASS : rules.onRequest(request)).carryOut(new Steps());
    }

    /** Lets the rules decide about the response to a request that the server has served. */
    public final void release(EdgeRequest request) {
        InstalledRules rules = host.edge().rules();
        (rules == null ? AnswerVerdict.PASS : rules.onAnswer(request)).carryOut(new Steps());
    }

    /** Serves the request, or sends the response. */
    protected abstract void pass();

    /** Sends an error of the protocol instead. */
    protected abstract void refuse(String error);

    /** Notes that a part of the request gets an error. Another step follows for the other parts. A protocol with parts must override this method. */
    protected void refusePart(RequestPart part, String error) {
        throw new IllegalStateException("the requests of this protocol have no parts");
    }

    /** Resets the connection. */
    protected abstract void reset();

    /** Closes the connection after all earlier data, and writes the reason into the journal. */
    protected abstract void close(String reason);

    /** Serves the request twice, and sends only the second response. The passage of a request must override this method. */
    protected void passTwice() {
        throw new IllegalStateException("only a request can be delivered twice");
    }

    /** Serves the request, and asks the client to send nothing for some time. A protocol without quotas delays the request instead. */
    protected void throttle(Duration time) {
        new Steps().delay(time);
    }

    /**
     * Holds back all that follows on the connection. A server that serves one request after the other needs no such step.
     *
     * @param isForEver false if {@link #goOn} follows
     */
    protected void stop(boolean isForEver) {}

    /**
     * Runs the task when the connection ends during a hold, or at once if it has ended. A fault can then release a response early, or
     * learn that a client has given its request up.
     */
    protected void onDisconnect(Runnable task) {}

    /** Lets the server begin a stopped request, if it can keep the request from committing until {@link #goOn}. */
    protected void beginWithoutCommit() {}

    /** Continues after a delay or a hold. */
    protected void goOn() {
        pass();
    }

    private final class Steps implements Verdict.Actions {

        @Override
        public void pass() {
            Passage.this.pass();
        }

        @Override
        public void delay(Duration time) {
            stop(false);
            host.timers().schedule(time, Passage.this::goOn);
        }

        @Override
        public void throttle(Duration time) {
            Passage.this.throttle(time);
        }

        @Override
        public void hold(HeldRequests until) {
            stop(false);
            onDisconnect(until::abandon);
            until.hold(() -> host.execute(Passage.this::goOn));
        }

        @Override
        public void holdCommit(HeldRequests until) {
            hold(until);
            beginWithoutCommit();
        }

        @Override
        public void drop() {
            stop(true);
        }

        @Override
        public void deliverTwice() {
            passTwice();
        }

        @Override
        public void answerWithError(String error) {
            refuse(error);
        }

        @Override
        public void refusePart(RequestPart part, String error) {
            Passage.this.refusePart(part, error);
        }

        @Override
        public void reset() {
            Passage.this.reset();
        }

        @Override
        public void resetLater(Duration time) {
            stop(true);
            host.timers().schedule(time, Passage.this::reset);
        }

        @Override
        public void close(String reason) {
            Passage.this.close(reason);
        }
    }
}
