package io.embeddedcluster.sql.internal.engine;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.sql.internal.link.SqlMoment;
import io.embeddedcluster.sql.internal.wire.Dialect;
import io.embeddedcluster.sql.internal.wire.SqlError;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state and the faults of a database. */
final class SqlAdapter extends SystemAdapter {

    private static final Duration NEXT_WRITE_LIMIT = Duration.ofSeconds(10);

    private final SqlEngine engine;
    private final ClusterNode node;

    SqlAdapter(SqlEngine engine, ClusterNode node) {
        super("sql." + node.name() + ".address", () -> List.of(node), new SqlTraffic(!isStandIn(engine)));
        this.engine = engine;
        this.node = node;
    }

    // Reference databases#h2-in-memory: No fault hits the login of a Spring `DataSource`. After a failed login, Spring
    // would not create the tables in H2, whereas in production the tables exist already.
    /** Spring creates the tables of H2 only if its first login succeeds. In production, the tables exist before the start. */
    private static boolean isStandIn(SqlEngine engine) {
        return engine.isAutomatic() && engine.url().dialect() == Dialect.H2;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        Map<String, String> all = new LinkedHashMap<>(super.properties(ports));
        all.put("sql." + node.name() + ".url", engine.url().at(addresses(List.of(node), ports)));
        return all;
    }

    @Override
    public Optional<String> adviceOnData() {
        return Optional.of(
                        "The testkit has not created the database behind " + node.name()
                                + ", and so does not restore it. For the same data in each run, use Sql.postgres, or a container with testkit-drop-in.")
                .filter(any -> !engine.database().isFresh());
    }

    // Reference databases#data-between-runs: any other database, such as your development server, a container with a
    // volume, or a reusable container | **The testkit restores nothing**, and makes one run at a time. To protect your
    // data, an exploration uses a database that the test has not started only if [you allow
    // it](exploration.md#your-own-stores)
    @Override
    public Optional<String> unrestoredDatabase() {
        return Optional.of(engine.url().direct())
                .filter(any -> hasRealServer() && !engine.database().isFresh());
    }

    // Reference databases#in-an-exploration: To save time, an exploration moves the JVM's clock forward while your
    // application is idle. The clock of the database does not move with it, so the two clocks would disagree. So if a
    // statement has `now()` in a `WHERE`, the exploration runs in real time, without [long
    // faults](faults-by-name.md#long-faults). If your application compares its clock with the database's clock in
    // another way, [ask for real time](exploration.md#slower-modes).
    @Override
    public Optional<String> againstSkippedTime() {
        return engine.useOfClock()
                .filter(any -> hasRealServer())
                .map(statement -> statement + " reads the clock of the database, which does not jump");
    }

    private boolean hasRealServer() {
        return engine.url().dialect() != Dialect.H2;
    }

    @Override
    public Optional<String> unreadReason() {
        return engine.unreadReason();
    }

    @Override
    public Optional<Map<Place, List<String>>> values() {
        return engine.database().isFresh() || !hasRealServer()
                ? new TableValues(engine.database().login()).read()
                : Optional.of(Map.of());
    }

    @Override
    public List<String> factsForCauses() {
        return engine.facts();
    }

    // Reference databases#faults-by-name: `lose-request` | `commit().loseRequest()` | the connection breaks before the
    // database gets the COMMIT
    // Reference databases#faults-by-name: `lose-answer` | `commit().loseAnswer()` | the connection breaks after the
    // database has committed. The client gets the same error as for a lost COMMIT, so it cannot know whether its
    // transaction is stored
    // Reference databases#faults-by-name: `late-request` | `commit().hold()` | the COMMIT is delayed, so a later
    // transaction commits first. The COMMIT still arrives, even if its client has given up
    @Override
    public List<FaultType> faultTypes() {
        return Stream.of(
                        FaultType.after(
                                        "lose-answer",
                                        1,
                                        "the COMMIT was done, and its answer was lost with the connection to {node}",
                                        this::isStatement)
                                .onlyAt(SqlMoment::commits)
                                .decides(new Verdict.Reset()),
                        FaultType.before(
                                        "lose-request",
                                        2,
                                        "the COMMIT was lost with the connection to {node}",
                                        this::isStatement)
                                .onlyAt(SqlMoment::commits)
                                .decides(new Verdict.Reset()),
                        conflict(
                                "deadlock",
                                "{node} chose the transaction as the victim of a deadlock",
                                SqlError.DEADLOCK,
                                request -> request.subjects().contains(SqlMoment.SECOND_LOCK)),
                        conflict(
                                "serialization-failure",
                                "{node} could not serialize the transaction",
                                SqlError.SERIALIZATION_FAILURE,
                                any -> true),
                        FaultType.before("end-session", 5, "{node} ended the session", SqlTraffic.WRITES::contains)
                                .onlyAt(any -> hasRealServer())
                                .decides(new Verdict.AnswerWithError(SqlError.ENDED_SESSION.name())),
                        FaultType.after(
                                        "read-only",
                                        4,
                                        "a failover made the old connections to {node} read-only",
                                        this::isStatement)
                                .onlyAt(request -> hasRealServer() && SqlMoment.commits(request))
                                .does(this::failOver))
                .map(fault -> fault.with(LEAVES_NO_TRACE))
                .toList();
    }

    /** The query of a function can write and commit too. */
    private boolean isStatement(String api) {
        return traffic().role(api) != RequestRole.NONE;
    }

    // Reference databases#in-an-exploration: The fault `read-only` imitates a failover after which the open connections
    // are read-only. An exploration tries it only if you [add it with `also`](../explore.md#choose-the-faults), because
    // only some databases fail over in this way. The fault comes after a COMMIT. If your application does not write on
    // one of these connections within 10 s, it never meets the fault, and the run is [not
    // judged](../explore-results.md#not-judged).
    /** A failover proves nothing unless an old connection writes again. */
    private void failOver(FaultContext context) {
        engine.failOver(context::isClosed);
        context.release();
        context.await(NEXT_WRITE_LIMIT, engine::hasRefusedWrite);
        context.reportTarget(engine.hasRefusedWrite());
    }

    // Reference databases#in-an-exploration: In a bug report, "call 2" means that the fault has hit a request when your
    // application sent it for the second time. For a database error, the testkit counts only the calls that could get
    // this error.
    // Reference databases#in-an-exploration: An exploration injects `deadlock` only at a statement that locks existing
    // rows, and only if its transaction has already written or locked another row.
    // Reference databases#in-an-exploration: A real conflict needs two writers. So a run with the fault `deadlock` or
    // `serialization-failure` [counts as passed or as a bug](../explore-results.md#not-judged) only if two connections
    // have written before the fault. Two threads that have taken turns on one connection count too, if the database
    // has had a second connection.
    /** A conflict needs a second writer. */
    private FaultType conflict(String name, String story, SqlError error, Predicate<EdgeRequest> isLikely) {
        return FaultType.before(name, 3, story, this::isStatement)
                .onlyAt(isLikely.and(SqlMoment.canFailWith(error)))
                .decides(new Verdict.AnswerWithError(error.name()))
                .with(NEEDS_NO_RECONNECT)
                .does(context -> context.reportTarget(engine.canHaveConflict(context.hasSeveralWritingThreads())));
    }
}
