package io.embeddedcluster.internal.kafka.handler.shares;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Collects one answer for each share-partition of a request. */
final class Answers {

    private Answers() {}

    /**
     * Serves all parts at once.
     *
     * @param serve passes the answer for one part to its callback, now or later
     * @param done gets all answers
     */
    static <P, A> void collect(
            Map<SharePartitionKey, P> parts,
            BiConsumer<Map.Entry<SharePartitionKey, P>, Consumer<A>> serve,
            Consumer<Map<SharePartitionKey, A>> done) {
        Map<SharePartitionKey, A> answers = new LinkedHashMap<>();
        if (parts.isEmpty()) {
            done.accept(answers);
        }
        for (Map.Entry<SharePartitionKey, P> part : parts.entrySet()) {
            serve.accept(part, answer -> {
                answers.put(part.getKey(), answer);
                if (answers.size() == parts.size()) {
                    done.accept(answers);
                }
            });
        }
    }
}
