package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.kafka.controller.TopicAdmin;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Asks the controller to change topics, as an administrator does, and waits for the answer. */
final class ControllerRequests {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private final EmbeddedNodes cluster;

    ControllerRequests(EmbeddedNodes cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the answer. Empty if the controller is down or does not answer in time; then the next controller must get the request.
     *
     * @param what the request in words, for messages
     * @param request sends the request to the given controller, which passes the answer to the given function
     */
    <T> Optional<T> ask(int controllerId, String what, BiConsumer<TopicAdmin, Consumer<T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean isAsked = cluster.broker(controllerId)
                .ask(what, program -> {
                    request.accept(program.node().topicAdmin(), answer::complete);
                    return true;
                })
                .orElse(false);
        return isAsked
                        && cluster.live()
                                .await("the controller has answered the request to " + what, LIMIT, answer::isDone)
                ? Optional.of(answer.join())
                : Optional.empty();
    }
}
