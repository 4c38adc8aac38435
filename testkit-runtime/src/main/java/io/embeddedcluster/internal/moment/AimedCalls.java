package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.world.Instance;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the calls of clients that will lead to one moment. No server has seen such a call yet, so the moment itself must say which name of the
 * call is the request, and which name is the subject.
 *
 * <p>Threading: the calling thread.
 */
final class AimedCalls {

    private static final Pattern KIND_OF_SUBJECT = Pattern.compile("^\\S+ of (\\S+) ");

    private final Moments moments;
    private final String moment;
    private final String api;
    private final Optional<String> kind;

    AimedCalls(Moments moments, String aimed) {
        this.moments = moments;
        api = aimed.split(" ", 2)[0];
        kind = KIND_OF_SUBJECT.matcher(aimed).results().findFirst().map(found -> found.group(1));
        // Most calls do not show the id of their client.
        String ofAnyClient = aimed.replaceFirst(" by client .*", kind.isPresent() ? Occurrence.ANY_CLIENT : "");
        moment = MomentNames.methodOf(aimed)
                .map(method -> MomentNames.inMethod(MomentNames.withoutMethod(ofAnyClient), method))
                .orElse(ofAnyClient);
    }

    /** {@return a call with these names as an occurrence without a node, if it leads to the moment} */
    Optional<Occurrence> occurrence(Set<String> names) {
        if (!names.contains(api)) {
            return Optional.empty();
        }
        Optional<Instance> instance = presentInstance();
        return names.stream()
                .map(name -> kind.map(known -> Set.of(new RequestSubject(known, name)))
                        .orElse(Set.of()))
                .map(subjects -> new Occurrence(
                        moments.members().get(0),
                        "",
                        new EdgeRequest(api, "", "", 0, new TreeSet<>(subjects), false),
                        RequestRole.WRITES,
                        FaultType.Side.BEFORE,
                        instance))
                .map(call -> call.by(Caller.UNKNOWN, moments.callers().methodsOf(call)))
                .filter(call -> call.isOf(moment))
                .findFirst();
    }

    /** The threads of an instance are in a group with its name. */
    private Optional<Instance> presentInstance() {
        return Stream.iterate(Thread.currentThread().getThreadGroup(), Objects::nonNull, ThreadGroup::getParent)
                .flatMap(group -> moments.applications().stream()
                        .flatMap(engine -> engine.application().instances().stream())
                        .filter(instance -> instance.name().equals(group.getName())))
                .findFirst();
    }
}
