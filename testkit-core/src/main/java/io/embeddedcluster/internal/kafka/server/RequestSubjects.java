package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.SubjectConsumer;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Collects the topics, groups and other subjects of a request. Topic ids become names. */
public final class RequestSubjects implements SubjectConsumer {

    static final String GROUP = "group";

    private final SortedSet<RequestSubject> subjects = new TreeSet<>();
    private final Function<Uuid, Optional<String>> topicNames;

    /** @param topicNames returns the name of a topic with this id */
    public RequestSubjects(Function<Uuid, Optional<String>> topicNames) {
        this.topicNames = topicNames;
    }

    /** {@return the subjects so far} */
    public SortedSet<RequestSubject> all() {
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
