package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.FaultType.Side;
import io.embeddedcluster.internal.catalog.FaultType.Trait;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.explore.record.FaultRecord;
import io.embeddedcluster.internal.explore.record.FindingName;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.Sends;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Steps;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Traces;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import io.embeddedcluster.internal.source.Caller;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the record of a run. Without faults, the test sends two orders, and the application stores two rows. Unless a test changes it, this run does
 * the same, its fault comes at second 10 and ends at second 11, and the test fails at second 12.
 */
public final class RecordBuilder {
    static final Place ORDERS = Place.topic("orders");
    static final Place PARCELS = table("parcels");
    static final StepName SEND = step("PRODUCE", "topic", "orders");
    static final StepName INSERT =
            new StepName("INSERT", RequestSubject.phrase("into parcels", Phrase.about("parcels")));

    Hit hit = hit(
            call(INSERT, RequestRole.WRITES, Side.AFTER, Caller.APPLICATION),
            Hit.Reply.USUAL,
            Trait.LEAVES_NO_TRACE,
            Trait.NEEDS_NO_RECONNECT);
    boolean wasCutShort;
    Origin origin = Origin.TEST;
    List<String> anomalies = List.of();
    boolean isFromClient;
    boolean isFromOwnCall;
    Waits waits = waits(Waits.End.OTHER);
    List<String> rows = List.of("coat", "hat");
    List<Integer> insertSeconds = List.of(1, 2);
    List<StepLog.Effect> effects = List.of();
    Map<String, Long> startNanos = Map.of();
    List<SeenCall> sends = Stream.of(Side.BEFORE, Side.AFTER, Side.BEFORE, Side.AFTER)
            .map(side -> send(side, Caller.TEST))
            .toList();
    List<Set<String>> sendersOfLosses = List.of();
    boolean haveAllSendsArrived = true;
    Traces traces = new Traces(Map.of(), List.of(), 0, null);
    boolean keepsApplication = true;
    boolean hasOnlyListenersOfTest;
    int lineAfterLoops;

    @Nullable
    List<TestCalls> calls;

    @Nullable
    List<AnsweredCall> answers;

    Set<String> reads = Set.of();

    /** Replaces the state of the rows. */
    @Nullable
    State state;

    State usualState = state(List.of("coat", "hat"));
    List<StepLog.Kind> furtherSteps = List.of();

    @Nullable
    Map<StepName, Long> refusedNanos;

    static Place table(String name) {
        return new Place(Place.Kind.TABLE, name);
    }

    static StepName step(String api, String kind, String name) {
        return new StepName(api, new RequestSubject(kind, name));
    }

    static StepName step(String api) {
        return new StepName(api, null);
    }

    /** {@return a difference of which only the harm counts} */
    public static Difference difference(Difference.Harm harm) {
        return new Difference.Count(harm, PARCELS, 0, 0);
    }

    static long second(int number) {
        return Duration.ofSeconds(number).toNanos();
    }

    /** The test and the application each have one connection. */
    static SeenCall call(StepName step, RequestRole role, Side side, Caller caller) {
        String client = caller.mayBeTest() ? "test" : "shop";
        return new SeenCall(
                List.of(step),
                List.of(new RequestSubject("topic", "orders")),
                role,
                side,
                caller,
                SeenCall.Target.SERVER,
                "broker-1",
                client,
                client,
                "",
                "");
    }

    static SeenCall send(Side side, Caller caller) {
        return call(SEND, RequestRole.SENDS, side, caller);
    }

    static Hit hit(SeenCall call, Hit.Reply reply, Trait... traits) {
        return new Hit("fault", Set.of(traits), reply, call, "a story", null, 0, second(10), false);
    }

    /** {@return one wait above the failure, after the fault} */
    static Waits waits(Waits.End end) {
        return new Waits(List.of(new Waits.Left(5, end, 1)), Duration.ZERO, Duration.ZERO, null);
    }

    private static State state(List<String> rows) {
        return new State(Map.of(PARCELS, State.Contents.of(rows)), true);
    }

    Usual usual() {
        Map<WorkKind, Integer> due = new LinkedHashMap<>();
        due.put(INSERT, 2);
        due.put(ORDERS, 2);
        Work work = new Work(Map.of(SEND, 2, ORDERS, 2, INSERT, 2), due);
        return new Usual(
                List.of(work, work),
                Set.of(),
                Set.of(FindingName.of("usual-finding")),
                0,
                List.of(usualState),
                Duration.ZERO,
                new OwnCalls(Set.of("orders"), true),
                2,
                lineAfterLoops,
                reads,
                calls);
    }

    Sends sends() {
        return new Sends(sends, Set.of("shop"), Map.of(SEND, Set.of(ORDERS)), sendersOfLosses, haveAllSendsArrived);
    }

    /** {@return the record if the test passes} */
    RunRecord passed() {
        return record(null);
    }

    /** {@return the record if the test fails} */
    RunRecord failed() {
        List<Long> nanos = insertSeconds.stream().map(RecordBuilder::second).toList();
        StepLog.Kind inserts = new StepLog.Kind(
                INSERT, StepLog.Form.REQUEST, "db", RequestRole.WRITES, true, false, nanos.size(), nanos, 0);
        return record(new FailureRecord(
                new FailureRecord.Failure(
                        origin, "line 7", anomalies, 7, second(12), isFromClient, isFromOwnCall, false),
                waits,
                new Steps(
                        Stream.concat(Stream.of(inserts), furtherSteps.stream()).toList(),
                        effects,
                        startNanos,
                        refusedNanos),
                sends(),
                traces,
                new FailureRecord.Surroundings(keepsApplication, false, hasOnlyListenersOfTest, Duration.ofSeconds(5)),
                answers));
    }

    /** {@return the record if the test waits in vain for its second row} */
    RunRecord stalled() {
        waits = waits(Waits.End.RAN_OUT);
        loseRow();
        return failed();
    }

    void loseRow() {
        rows = List.of("coat");
        insertSeconds = List.of(1);
    }

    FailedTest conclusions() {
        return FailedTest.of(failed()).orElseThrow();
    }

    private RunRecord record(@Nullable FailureRecord failure) {
        int orderCount =
                (int) sends.stream().filter(send -> send.side() == Side.AFTER).count();
        return new RunRecord(
                usual(),
                List.of(new FaultRecord(hit, false, wasCutShort, false, second(11))),
                Map.of(ORDERS, orderCount, INSERT, insertSeconds.size()),
                Objects.requireNonNullElse(state, state(rows)),
                failure);
    }
}
