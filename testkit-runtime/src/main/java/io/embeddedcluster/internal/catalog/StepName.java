package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Phrase;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names a request, a message or an effect without its client, as in {@code PRODUCE of topic orders}. The name of a moment begins with this text.
 *
 * @param api as in {@link EdgeRequest}, or {@link FaultType#EFFECT}
 * @param subject null if the request has no subject; for an effect, its list
 * @param isInVain whether the server has answered with nothing
 */
public record StepName(String api, @Nullable RequestSubject subject, boolean isInVain) implements WorkKind {

    /** Names the steps that have their usual answer. */
    public StepName(String api, @Nullable RequestSubject subject) {
        this(api, subject, false);
    }

    /** {@return the name of the same request with an empty answer} */
    public StepName inVain() {
        return new StepName(api, subject, true);
    }

    /** {@return the name of the topic, queue, key, table, route or list; empty without one} */
    public String target() {
        return subject == null ? "" : subject.target();
    }

    /** {@return the {@link #target}, and the targets of the statements that this step commits} */
    public Stream<String> targets() {
        return Stream.concat(Stream.of(target()), writes().map(Phrase.Write::target));
    }

    /** {@return the place that stands for the receiver of this send} */
    public Place receiver() {
        return new Place(Place.Kind.TARGET, request(), target());
    }

    /** {@return whether both steps have the same subject, or both have no subject} */
    public boolean hasSubjectOf(StepName other) {
        return Objects.equals(subject, other.subject);
    }

    /** {@return whether this step, or a statement that it commits, has reached a place with this name} */
    public boolean reaches(Place place) {
        return phrase().allMatch(phrase -> phrase.end() == Phrase.End.USUAL)
                && targets().anyMatch(place.name()::equals);
    }

    /** {@return whether this step is a write, or the commit of this write} */
    public boolean isOrCommits(StepName write) {
        return equals(write)
                || (!write.isInVain && writes().anyMatch(new Phrase.Write(write.api, write.target())::equals));
    }

    /** {@return whether this step is a write that has had an empty answer or an error} */
    public boolean isRefusalOf(StepName write) {
        return equals(write.inVain())
                || (api.equals(write.api)
                        && write.phrase()
                                .filter(phrase -> phrase.end() == Phrase.End.USUAL)
                                .anyMatch(usual -> phrase().anyMatch(usual.with(Phrase.End.ERROR)::equals)));
    }

    private Stream<Phrase> phrase() {
        return subject == null ? Stream.empty() : Stream.ofNullable(subject.phrase());
    }

    private Stream<Phrase.Write> writes() {
        return phrase().flatMap(phrase -> phrase.writes().stream());
    }

    private String request() {
        return subject == null || subject.kind().isEmpty() || api.equals(FaultType.EFFECT)
                ? api
                : api + " of " + subject.kind();
    }

    @Override
    public String toString() {
        return request() + (subject == null ? "" : " " + subject.name()) + (isInVain ? " with an empty answer" : "");
    }
}
