package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Deletes groups and their configs as an administrator does. All brokers must run. Threading: any thread but an event loop. */
record GroupRemoval(EmbeddedNodes running, BrokerGroups groups) {
    private static final Set<ErrorCode> FINAL =
            Set.of(ErrorCode.NONE, ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.NON_EMPTY_GROUP);

    void deleteUnused() {
        groups.groups().forEach(group -> delete(group.groupId()));
        running.image().orElse(MetadataImage.EMPTY).configs().groups().forEach((groupId, configs) -> {
            if (!configs.isEmpty()) {
                deleteConfigs(groupId);
            }
        });
    }

    private void delete(String groupId) {
        change(
                "the deletion of group " + groupId,
                answer -> groups.ask(groupId, shard -> {
                    shard.delete(groupId, answer);
                    return true;
                }));
    }

    private void deleteConfigs(String groupId) {
        String what = "the deletion of the configs of group " + groupId;
        change(
                what,
                answer -> running.brokers().get(0).ask(what, program -> {
                    program.node()
                            .configAlterer()
                            .alterGroup(
                                    groupId, present -> new TreeMap<>(), false, error -> answer.accept(error.error()));
                    return true;
                }));
        running.live()
                .await(
                        "each broker knows " + what,
                        () -> running.images().stream()
                                .allMatch(
                                        image -> image.configs().group(groupId).isEmpty()));
    }

    /** Repeats a request while its coordinator or the quorum is away. */
    private void change(String what, Function<Consumer<ErrorCode>, Optional<Boolean>> request) {
        running.live().await(what + " is done", () -> {
            CompletableFuture<ErrorCode> answer = new CompletableFuture<>();
            return request.apply(answer::complete).isPresent()
                    && running.live().await(what + " is answered", ControllerRequests.LIMIT, answer::isDone)
                    && FINAL.contains(answer.join());
        });
    }
}
