package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.CoordinatorType;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.SubjectConsumer;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FindCoordinatorRequest;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the topics, groups and other subjects of a request. Topic ids become names. */
public final class RequestSubjects implements SubjectConsumer {

    static final String GROUP = "group";

    private final SortedSet<RequestSubject> subjects = new TreeSet<>();
    private final Function<Uuid, Optional<String>> topicNames;

    /** @param topicNames returns the name of a topic with this id */
    RequestSubjects(Function<Uuid, Optional<String>> topicNames) {
        this.topicNames = topicNames;
    }

    /**
     * Returns the names in a request and in its session.
     *
     * @param inSession the partitions that the fetch session or share session of the request has had so far
     */
    public static SortedSet<RequestSubject> of(
            WireMessage request, Collection<Part> inSession, Function<Uuid, Optional<String>> topicNames) {
        RequestSubjects subjects = new RequestSubjects(topicNames);
        request.tellSubjects(subjects);
        inSession.forEach(part -> part.tellTopic(subjects));
        if (request instanceof FindCoordinatorRequest find) {
            Stream.concat(find.coordinatorKeys().stream(), Stream.of(find.key()))
                    .forEach(key -> {
                        if (find.keyType() == CoordinatorType.GROUP) {
                            subjects.group(key);
                        } else if (find.keyType() == CoordinatorType.TRANSACTION) {
                            subjects.transactionalId(key);
                        }
                    });
        }
        return subjects.all();
    }

    /** {@return the subjects so far} */
    SortedSet<RequestSubject> all() {
        return subjects;
    }

    @Override
    public void topic(String name) {
        add("topic", name);
    }

    @Override
    public void topicId(Uuid id) {
        topicNames.apply(id).ifPresent(this::topic);
    }

    @Override
    public void group(String groupId) {
        add(GROUP, groupId);
    }

    @Override
    public void transactionalId(String transactionalId) {
        add("transactional id", transactionalId);
    }

    void partition(TopicPartition partition) {
        add("partition", partition.toString());
    }

    private void add(String kind, String name) {
        if (!name.isEmpty()) {
            subjects.add(new RequestSubject(kind, name));
        }
    }
}
