package io.embeddedcluster.internal.http;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.HOLDS_TEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LASTS_LONG;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Engine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The faults and the data of a stub. Threading: as for each adapter. */
final class HttpAdapter extends SystemAdapter {

    private static final Predicate<String> REQUESTS =
            FaultType.anyOf(FaultType.EFFECT, FaultType.START).negate();

    /** Most clients with a timeout give up within this time, and their case then ends early. */
    private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(31);

    private final Engine engine;
    private final HttpStub stub;

    HttpAdapter(String name, Engine engine, Supplier<List<ClusterNode>> nodes, HttpStub stub) {
        super("link." + name, nodes, new SystemTraffic() {
            @Override
            public RequestRole role(String method) {
                return HttpCall.SAFE.contains(method) ? RequestRole.READS : RequestRole.WRITES;
            }
        });
        this.engine = engine;
        this.stub = stub;
    }

    // Reference http#faults-by-name: a request | `answer-503`, `answer-429` | the client gets this status, and the stub
    // sees nothing
    // Reference http#faults-by-name: a request | `no-answer` | the request never gets an answer, and its connection
    // stays open. If your client is still waiting [after seven minutes](faults-by-name.md#long-faults), the testkit
    // concludes that the client has no timeout
    // Reference http#faults-by-name: a request | `outage-of-answers` | for 150 s, the stub handles the requests, but
    // the proxy holds all answers back
    @Override
    public List<FaultType> faultTypes() {
        return List.of(
                refusal("answer-503", 4, "503 Service Unavailable"),
                refusal("answer-429", 5, "429 Too Many Requests"),
                FaultType.before(
                                "no-answer",
                                5,
                                "the request to {node} was lost, and its connection stayed open",
                                REQUESTS)
                        .decides(new Verdict.Drop())
                        .with(LEAVES_NO_TRACE, SPARES_INPUT, LASTS_LONG, HOLDS_TEST)
                        .does(this::awaitTimeout),
                FaultType.before(
                                "outage-of-answers",
                                7,
                                "{node} served its requests for " + LongFaults.words(LongFaults.OUTAGE)
                                        + ", but held all answers back",
                                REQUESTS)
                        .with(SPARES_INPUT, LASTS_LONG, HOLDS_TEST)
                        .does(this::holdAnswers));
    }

    private static FaultType refusal(String name, int rank, String status) {
        return FaultType.before(name, rank, "{node} answered " + status, REQUESTS)
                .decides(new Verdict.AnswerWithError(status))
                .with(LEAVES_NO_TRACE, NEEDS_NO_RECONNECT, SPARES_INPUT);
    }

    /** The fault is over when its client gives up. So the wait for rest does not blame a long timeout. */
    private void awaitTimeout(FaultContext context) {
        BooleanSupplier hasGivenUp = () -> !stub.isConnected(context.request().peer());
        context.await(USUAL_TIMEOUT, hasGivenUp);
        if (!hasGivenUp.getAsBoolean()) {
            context.sleep(LongFaults.LONGEST.minus(USUAL_TIMEOUT));
        }
    }

    /** The common fault loses the answers in the network, so the link would not know that it owes them. */
    private void holdAnswers(FaultContext context) {
        HeldRequests held = new HeldRequests();
        Runnable removal = engine.edges().install("an outage of answers", node -> new RequestRule() {
            @Override
            public AnswerVerdict onAnswer(EdgeRequest request) {
                return new Verdict.Hold(held);
            }
        });
        try {
            context.keep(List.of(), LongFaults.OUTAGE);
        } finally {
            removal.run();
            held.release();
        }
    }

    // Reference http#results: An exploration looks for lost and doubled HTTP writes. It
    // [compares](reports.md#the-difference-of-the-data) the writes that the stub has handled after a fault with its
    // writes in the runs without faults. A report lists their bodies under a name such as `endpoint POST /payments`.
    // Reference http#results: If an operation of your application fails halfway, an exploration reports [the bug `HALF
    // DONE`](exploration.md#the-answer-of-a-call), but only for data that your test reads. The testkit cannot see which
    // requests your test verifies at its stub. So it does not report this bug if only an HTTP request is missing.
    // Reference http#results: If a read such as a `GET` fails, your application may go on with a [fallback
    // value](exploration.md#a-fallback), such as a default price. Your test may then fail. The exploration excuses this
    // failure if the fallback shows in the stored data, or in the application's answer to the test. Otherwise the
    // exploration cannot see the fallback, and reports a bug.
    @Override
    public Optional<Map<Place, List<String>>> values() {
        return stub.log().writes();
    }

    @Override
    public Optional<String> unreadReason() {
        return stub.log().unreadReason();
    }
}
