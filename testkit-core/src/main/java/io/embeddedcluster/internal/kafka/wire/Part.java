package io.embeddedcluster.internal.kafka.wire;

import io.embeddedcluster.internal.kafka.model.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The names of an entry in a message, together with the names of the entries around it. A name that the entry lacks is empty, the id of
 * a topic zero, and a partition negative.
 */
public record Part(String group, String transactionalId, String topic, Uuid topicId, int partition) {

    /** The part around a whole message. */
    public static final Part UNNAMED = new Part("", "", "", Uuid.ZERO, -1);

    /** {@return this part within a group} */
    public Part withGroup(@Nullable String name) {
        return new Part(orElse(name, group), transactionalId, topic, topicId, partition);
    }

    /** {@return this part within a transaction} */
    public Part withTransactionalId(@Nullable String name) {
        return new Part(group, orElse(name, transactionalId), topic, topicId, partition);
    }

    /** {@return this part with a key of FindCoordinator} The response does not say whether the key is a group or a transactional id. */
    public Part withCoordinatorKey(String key) {
        return withGroup(key).withTransactionalId(key);
    }

    /** {@return this part within a topic} */
    public Part withTopic(@Nullable String name) {
        return new Part(group, transactionalId, orElse(name, topic), topicId, partition);
    }

    /** {@return this part within the topic that has this id} */
    public Part withTopicId(Uuid id) {
        return new Part(group, transactionalId, topic, id, partition);
    }

    /** {@return this part within a partition} */
    public Part withPartition(int index) {
        return new Part(group, transactionalId, topic, topicId, index);
    }

    /** Passes the topic of this part to the consumer. */
    public void tellTopic(SubjectConsumer subjects) {
        subjects.topic(topic);
        subjects.topicId(topicId);
    }

    /** A version of a message leaves the fields of other versions empty. */
    private static String orElse(@Nullable String name, String earlier) {
        return name == null || name.isEmpty() ? earlier : name;
    }
}
