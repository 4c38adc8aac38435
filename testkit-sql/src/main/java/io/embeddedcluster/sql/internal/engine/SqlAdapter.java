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

    @Override
    public Optional<String> unrestoredDatabase() {
        return Optional.of(engine.url().direct())
                .filter(any -> hasRealServer() && !engine.database().isFresh());
    }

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

    /** A failover proves nothing unless an old connection writes again. */
    private void failOver(FaultContext context) {
        engine.failOver(context::isClosed);
        context.release();
        context.await(NEXT_WRITE_LIMIT, engine::hasRefusedWrite);
        context.reportTarget(engine.hasRefusedWrite());
    }

    /** A conflict needs a second writer. */
    private FaultType conflict(String name, String story, SqlError error, Predicate<EdgeRequest> isLikely) {
        return FaultType.before(name, 3, story, this::isStatement)
                .onlyAt(isLikely.and(SqlMoment.canFailWith(error)))
                .decides(new Verdict.AnswerWithError(error.name()))
                .with(NEEDS_NO_RECONNECT)
                .does(context -> context.reportTarget(engine.hasSeveralWriters()));
    }
}
