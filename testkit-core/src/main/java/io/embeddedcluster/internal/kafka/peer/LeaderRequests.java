package io.embeddedcluster.internal.kafka.peer;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.MessageType;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends requests to the leader of a partition, and repeats them until a leader has answered or the deadline is over. */
public final class LeaderRequests {

    // Reference kafka#times-without-a-config: a broker cannot reach the share coordinator | the broker tries five times
    // within 15 s | the broker retries every 4 to 100 ms, for 15 s
    /** Kafka's brokers try five times, with 15 seconds of pauses in between. */
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    private static final long FIRST_PAUSE_MILLIS = 4;
    private static final long LONGEST_PAUSE_MILLIS = 100;

    private final Host host;
    private final Supplier<MetadataImage> image;
    private final Peers peers;

    public LeaderRequests(Host host, Supplier<MetadataImage> image, Peers peers) {
        this.host = host;
        this.image = image;
        this.peers = peers;
    }

    /**
     * Sends a request in its highest version.
     *
     * @param answer gets the response once; empty after the deadline, although a leader may have carried out the request
     */
    public <R extends WireMessage> void ask(Question<R> question, Consumer<Optional<R>> answer) {
        new Attempts<>(question, answer).send();
    }

    /**
     * A request to a leader.
     *
     * @param partition called before each attempt; empty while the topic does not exist
     * @param needsRetry returns whether another attempt may get a better response
     */
    public record Question<R extends WireMessage>(
            Supplier<Optional<TopicPartition>> partition,
            ApiKey api,
            WireMessage request,
            MessageType<R> responseType,
            Predicate<R> needsRetry) {}

    private final class Attempts<R extends WireMessage> {

        private final Question<R> question;
        private final Consumer<Optional<R>> answer;
        private final Timers.Timer deadline;
        private long pauseMillis = FIRST_PAUSE_MILLIS;
        private boolean isOver;

        Attempts(Question<R> question, Consumer<Optional<R>> answer) {
            this.question = question;
            this.answer = answer;
            deadline = host.timers().scheduleLoosely(DEADLINE, () -> end(Optional.empty()));
        }

        void send() {
            if (isOver) {
                return;
            }
            ApiKey api = question.api();
            question.partition()
                    .get()
                    .flatMap(image.get()::partition)
                    .map(PartitionImage::leader)
                    .filter(image.get()::isAlive)
                    .ifPresentOrElse(
                            leader -> peers.ask(
                                    leader,
                                    api,
                                    api.request().highestVersion(),
                                    question.request(),
                                    question.responseType(),
                                    this::answered,
                                    this::retry),
                            this::retry);
        }

        private void answered(R response) {
            if (question.needsRetry().test(response)) {
                retry();
            } else {
                deadline.cancel();
                end(Optional.of(response));
            }
        }

        private void retry() {
            host.timers().schedule(Duration.ofMillis(pauseMillis), this::send);
            pauseMillis = Math.min(pauseMillis + pauseMillis / 4, LONGEST_PAUSE_MILLIS);
        }

        private void end(Optional<R> response) {
            if (!isOver) {
                isOver = true;
                answer.accept(response);
            }
        }
    }
}
