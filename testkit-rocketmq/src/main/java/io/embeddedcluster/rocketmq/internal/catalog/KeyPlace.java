package io.embeddedcluster.rocketmq.internal.catalog;

import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.rocketmq.internal.check.MessageText;
import io.embeddedcluster.rocketmq.internal.node.BrokerNode;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A queue that has a message with a key. Only the messages of one queue keep their order. */
record KeyPlace(String topic, String key, String queue) {

    /** {@return the places of the messages of the application} Threading: the event loop of the node. */
    static List<KeyPlace> ofMessages(BrokerNode node) {
        return node.broker()
                .store()
                .messages()
                .map(StoredMessage::message)
                .map(message -> new KeyPlace(
                        message.topic(),
                        message.property(MessageText.KEYS),
                        "queue " + message.queueId() + " of " + node.broker().group()))
                .filter(place -> !place.key().isEmpty() && !SystemTopics.isReserved(place.topic()))
                .distinct()
                .toList();
    }

    /** {@return as {@link io.embeddedcluster.internal.catalog.SystemAdapter#scatteredKeys}} */
    static Map<String, String> scattered(List<KeyPlace> places) {
        Map<List<String>, String> firstQueues = new HashMap<>();
        Map<String, String> stories = new LinkedHashMap<>();
        for (KeyPlace place : places) {
            Optional.ofNullable(firstQueues.putIfAbsent(List.of(place.topic(), place.key()), place.queue()))
                    .ifPresent(first -> stories.putIfAbsent(
                            place.topic(),
                            "the producers have chosen two queues of topic " + place.topic() + " for the key "
                                    + RecordText.quoted(place.key()) + ", " + first + " and " + place.queue()
                                    + ", but only the messages of one queue keep their order"));
        }
        return stories;
    }
}
