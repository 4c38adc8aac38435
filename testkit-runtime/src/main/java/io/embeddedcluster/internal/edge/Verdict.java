package io.embeddedcluster.internal.edge;

import java.time.Duration;

/** What a rule can decide about a request, a response, or both. */
public sealed interface Verdict permits RequestVerdict, AnswerVerdict {

    /** Calls the action for this verdict. */
    void carryOut(Actions actions);

    /** One method for each verdict. Only {@code Passage} implements this interface, for all servers. */
    interface Actions {
        void pass();

        void delay(Duration time);

        void throttle(Duration time);

        void hold(HeldRequests until);

        void holdCommit(HeldRequests until);

        void drop();

        void deliverTwice();

        void answerWithError(String error);

        void refusePart(RequestPart part, String error);

        void reset();

        void resetLater(Duration time);

        void close(String reason);
    }

    /** {@return whether this verdict leaves the decision to the next rule} */
    default boolean isPass() {
        return false;
    }

    /** Nothing happens, unless another rule decides otherwise. */
    record Pass() implements RequestVerdict, AnswerVerdict {

        @Override
        public boolean isPass() {
            return true;
        }

        @Override
        public void carryOut(Actions actions) {
            actions.pass();
        }
    }

    /**
     * The request or response is delayed. Later requests on the same connection wait behind it.
     *
     * @param time not negative
     */
    record Delay(Duration time) implements RequestVerdict, AnswerVerdict {

        public Delay {
            if (time.isNegative()) {
                throw new IllegalArgumentException("delay: " + time + " (expected: not negative)");
            }
        }

        @Override
        public void carryOut(Actions actions) {
            actions.delay(time);
        }
    }

    /** The client is asked to slow down. */
    record Throttle(Duration time) implements RequestVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.throttle(time);
        }
    }

    /** The request or response waits until the test continues it. Later requests on the same connection wait behind it. */
    record Hold(HeldRequests until) implements RequestVerdict, AnswerVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.hold(until);
        }
    }

    /** As {@link Hold}, but a server that can do so executes the request at once, and commits it only afterwards. */
    record HoldCommit(HeldRequests until) implements RequestVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.holdCommit(until);
        }
    }

    /**
     * The request or response is lost. The connection stays open, but later requests get no response either, as if the network had failed.
     * Otherwise the client would mistake the next response for the missing response.
     */
    record Drop() implements RequestVerdict, AnswerVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.drop();
        }
    }

    /**
     * The request is served twice, one after the other, as if the client had lost the first response and had sent the request again. If the
     * request opens a ZooKeeper session, this creates two sessions: the client gets the second one, and the first one expires.
     */
    record DeliverTwice() implements RequestVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.deliverTwice();
        }
    }

    /**
     * The client gets an error.
     *
     * @param error the name of the error in the client's protocol, such as {@code NOT_CONTROLLER}
     */
    record AnswerWithError(String error) implements RequestVerdict, AnswerVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.answerWithError(error);
        }
    }

    /**
     * The client gets an error for one part of its request.
     *
     * @param error the name of the error in the client's protocol
     * @param ofRest what happens to the other parts
     */
    record RefusePart(RequestPart part, String error, RequestVerdict ofRest) implements RequestVerdict {
        @Override
        public void carryOut(Actions actions) {
            actions.refusePart(part, error);
            ofRest.carryOut(actions);
        }
    }

    /** The client's connection is reset. */
    record Reset() implements RequestVerdict, AnswerVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.reset();
        }
    }

    /** The request or response is lost as with {@link Drop}, and the client's connection is reset after some time. */
    record LateReset(Duration time) implements RequestVerdict, AnswerVerdict {
        @Override
        public void carryOut(Actions actions) {
            actions.resetLater(time);
        }
    }

    /**
     * The client's connection is closed after all earlier data is sent.
     *
     * @param reason the reason in words, for the journal
     */
    record Close(String reason) implements RequestVerdict, AnswerVerdict {

        @Override
        public void carryOut(Actions actions) {
            actions.close(reason);
        }
    }
}
