package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.acl.Caller;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.RawTaggedField;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The client for which a broker has forwarded a request. It travels in a tagged field of the request, which only brokers may set. Kafka has
 * the same facts in an envelope.
 *
 * @param version the version of the request that the client has sent
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-590%3A+Redirect+Zookeeper+Mutation+Protocols+to+The+Controller KIP-590
 */
record ForwardedClient(Caller caller, short version) {

    /** Far above the tags of Kafka's schemas. */
    private static final int FIRST_TAG = 10_000;

    /** {@return the client that a request of another broker names} */
    static Optional<ForwardedClient> in(WireMessage request, ApiKey api) {
        List<String> texts = request.unknownTaggedFields().stream()
                .filter(field -> field.tag() >= FIRST_TAG)
                .map(field -> new String(field.data(), StandardCharsets.UTF_8))
                .toList();
        return texts.isEmpty()
                ? Optional.empty()
                : Optional.of(new ForwardedClient(
                        new Caller(texts.get(0), texts.get(1), texts.get(2), api.name()),
                        Short.parseShort(texts.get(3))));
    }

    /** Names this client in a request, in place of all unknown fields that the client itself has sent. */
    void addTo(WireMessage request) {
        List<RawTaggedField> fields = request.unknownTaggedFields();
        fields.clear();
        for (String text : List.of(caller.user(), caller.address(), caller.clientId(), Short.toString(version))) {
            fields.add(new RawTaggedField(FIRST_TAG + fields.size(), text.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
