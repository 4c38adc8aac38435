package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.wire.Protocol;
import io.embeddedcluster.sql.internal.wire.Request;
import io.embeddedcluster.sql.internal.wire.SqlError;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The meaning of one request.
 *
 * @param statement the most important statement: a COMMIT, or else the first write, or else the first read
 * @param subject has the words after the verb in the name of the moment
 * @param committed the writes that the request makes durable
 * @param stepCount for a COMMIT, how many statements of its transaction have written; else one
 * @param holdsLocks whether earlier statements of the transaction have locked rows
 */
public record SqlMoment(
        SqlStatement statement,
        RequestSubject subject,
        List<SqlStatement> committed,
        int stepCount,
        boolean holdsLocks) {

    /** The kind of the subjects that name the statements of a request. */
    public static final String RUNS = "statement";

    /** The kind of the subjects that name the {@link #committed} writes. */
    public static final String COMMITS = "commit";

    /** The kind of the subjects that name each {@link SqlError} which is possible. */
    private static final String ERRORS = "error";

    /** The request has this subject if it can wait for a lock while its transaction holds another lock. */
    public static final RequestSubject SECOND_LOCK = new RequestSubject("lock", "second");

    /** {@return whether a request makes writes durable} */
    public static boolean commits(EdgeRequest request) {
        return !request.named(COMMITS).isEmpty();
    }

    /** {@return a test for the requests at which an error can come} */
    public static Predicate<EdgeRequest> canFailWith(SqlError error) {
        return request -> request.named(ERRORS).contains(error.name());
    }

    static RequestSubject subjectOf(SqlStatement statement) {
        return RequestSubject.phrase(statement.object(), Phrase.about(statement.target()));
    }

    boolean writes() {
        return statement.verb().writes() || !committed.isEmpty();
    }

    EdgeRequest atEdge(String peer, Request request, Protocol protocol) {
        SortedSet<RequestSubject> subjects = new TreeSet<>(Set.of(subject));
        statement.furtherWrites().stream()
                .filter(each -> each.verb() == statement.verb())
                .forEach(each -> subjects.add(subjectOf(each)));
        request.statements().stream()
                .flatMap(SqlStatement::parts)
                .forEach(each -> subjects.add(new RequestSubject(RUNS, each.words())));
        committed.forEach(each -> subjects.add(new RequestSubject(COMMITS, each.words())));
        Stream.of(SqlError.values())
                .filter(error -> protocol.canFail(request, statement, error))
                .forEach(error -> subjects.add(new RequestSubject(ERRORS, error.name())));
        if (holdsLocks && statement.waitsForRows()) {
            subjects.add(SECOND_LOCK);
        }
        return new EdgeRequest(statement.verb().name(), peer, "", 0, subjects, false).countedAs(stepCount);
    }

    /** {@return a request after its failure} It has committed nothing, and must not count as the usual step, so its name gets further words. */
    EdgeRequest failed(EdgeRequest atEdge, Phrase.End end) {
        SortedSet<RequestSubject> subjects = new TreeSet<>(atEdge.subjects());
        subjects.removeIf(each -> !each.kind().equals(RUNS));
        subjects.add(RequestSubject.phrase(
                subject.name() + (end == Phrase.End.ERROR ? " with an error" : " as a rollback"),
                Objects.requireNonNull(subject.phrase()).with(end)));
        return new EdgeRequest(atEdge.api(), atEdge.peer(), "", 0, subjects, false);
    }
}
