package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.RequestFaults;
import io.embeddedcluster.fault.RequestLog;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Firing;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Injects faults into the requests of any protocol.
 *
 * <p>Immutable. Threading: any thread but an event loop.
 *
 * @param <S> the choice of requests of one protocol
 */
public abstract class RequestInjector<S extends RequestFaults<S>> implements RequestFaults<S> {

    private final RequestChoice choice;

    /** Makes the injector for these requests. */
    protected RequestInjector(RequestChoice choice) {
        this.choice = choice;
    }

    /** {@return an injector of the same kind for other requests} */
    protected abstract S with(RequestChoice other);

    /** {@return the requests into which this injects faults} */
    public final RequestChoice choice() {
        return choice;
    }

    private S firing(UnaryOperator<Firing> change) {
        return with(choice.firing(change));
    }

    @Override
    public final S times(int count) {
        return firing(firing -> firing.times(count));
    }

    @Override
    public final S onCall(int number) {
        return firing(firing -> firing.onCall(number));
    }

    @Override
    public final S withProbability(double probability) {
        return firing(firing -> firing.withProbability(probability));
    }

    @Override
    public final RequestLog record() {
        return choice.record();
    }

    @Override
    public final Fault dropRequest() {
        return ofRequest("drop request", new Verdict.Drop());
    }

    @Override
    public final Fault delayRequest(Duration time) {
        return ofRequest("delay request" + by(time), new Verdict.Delay(time));
    }

    @Override
    public final Fault hold() {
        HeldRequests held = new HeldRequests();
        return choice.disturb("hold request", new Verdict.Hold(held), AnswerVerdict.PASS, false, held::release);
    }

    @Override
    public final Fault deliverTwice() {
        return ofRequest("deliver twice", new Verdict.DeliverTwice());
    }

    @Override
    public final Fault loseRequest() {
        return ofRequest("lose request", new Verdict.Reset());
    }

    @Override
    public final Fault dropResponse() {
        return ofAnswer("drop response", new Verdict.Drop());
    }

    @Override
    public final Fault delayResponse(Duration time) {
        return ofAnswer("delay response" + by(time), new Verdict.Delay(time));
    }

    @Override
    public final Fault loseAnswer() {
        return ofAnswer("lose answer", new Verdict.Reset());
    }

    @Override
    public final Fault closeAfter() {
        return ofAnswer("close after", new Verdict.Close("a fault closes the connection"));
    }

    @Override
    public final Fault crash() {
        return choice.disturb("crash", new Verdict.Drop(), AnswerVerdict.PASS, true, () -> {});
    }

    @Override
    public final Fault serveAndCrash() {
        return choice.disturb("serve and crash", RequestVerdict.PASS, new Verdict.Drop(), true, () -> {});
    }

    /** Makes the node answer with this error instead of serving the request. */
    protected final Fault answer(Enum<?> error) {
        return answerWithError(error.name());
    }

    /** Makes the node answer with an error of this text or name instead of serving the request. */
    public final Fault answerWithError(String error) {
        return ofRequest("answer " + error, new Verdict.AnswerWithError(error));
    }

    /** Makes the node answer one part of the request with this error, and serve the other parts. */
    protected final Fault answerPart(RequestPart part, Enum<?> error) {
        return choice.refusePart("answer " + error.name(), part, error.name());
    }

    /** Makes the node serve the request, and ask the client to send no other request for this time. */
    protected final Fault throttled(Duration time) {
        return ofRequest("throttle" + by(time), new Verdict.Throttle(time));
    }

    private static String by(Duration time) {
        Durations.requirePositive("delay", time);
        return " by " + time.toMillis() + " ms";
    }

    private Fault ofRequest(String what, RequestVerdict verdict) {
        return choice.disturb(what, verdict, AnswerVerdict.PASS, false, () -> {});
    }

    private Fault ofAnswer(String what, AnswerVerdict verdict) {
        return choice.disturb(what, RequestVerdict.PASS, verdict, false, () -> {});
    }

    /** The requests of a protocol that needs no further choices. */
    public static final class Plain extends RequestInjector<Plain> {

        /** Makes the injector for these requests. */
        public Plain(RequestChoice choice) {
            super(choice);
        }

        @Override
        protected Plain with(RequestChoice other) {
            return new Plain(other);
        }
    }
}
