package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.PartList;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchRequest;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the parts of requests, and names them for the rules of the edge. Topic ids become names. */
public record RequestParts(Function<Uuid, Optional<String>> topicNames) {

    /**
     * Returns the innermost parts of a request.
     *
     * @param inSession the partitions that the fetch session or share session of the request has had so far
     */
    public static List<Part> of(WireMessage request, Collection<Part> inSession) {
        Part whole = request.part(Part.UNNAMED);
        Set<Part> parts = new LinkedHashSet<>();
        if (request instanceof FetchRequest fetch && fetch.sessionEpoch() > 0) {
            parts.addAll(inSession);
            fetch.forgottenTopicsData()
                    .forEach(topic -> PartList.innermost(topic).forEach(parts::remove));
        } else if (request instanceof ShareFetchRequest fetch && fetch.shareSessionEpoch() > 0) {
            parts.addAll(inSession);
            fetch.forgottenTopicsData()
                    .forEach(topic ->
                            PartList.innermost(topic).forEach(part -> parts.remove(part.withGroup(whole.group()))));
        }
        parts.addAll(PartList.innermost(request));
        if (parts.size() > 1 || request instanceof FetchRequest) {
            parts.remove(whole);
        }
        return List.copyOf(parts);
    }

    /** {@return the subjects of a part} */
    public RequestPart named(Part part) {
        RequestSubjects subjects = new RequestSubjects(topicNames);
        String topic = part.topic().isEmpty() ? topicNames.apply(part.topicId()).orElse("") : part.topic();
        subjects.group(part.group());
        subjects.transactionalId(part.transactionalId());
        subjects.topic(topic);
        if (!topic.isEmpty() && part.partition() >= 0) {
            subjects.partition(new TopicPartition(topic, part.partition()));
        }
        return new RequestPart(subjects.all());
    }

    /** {@return the subjects of each part} */
    public List<RequestPart> named(List<Part> parts) {
        return parts.stream().map(this::named).toList();
    }
}
