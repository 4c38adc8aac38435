package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.engine.EngineException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.jspecify.annotations.Nullable;

/**
 * The testkit's own Kafka client, from the kafka-clients that the user has. It uses only methods that Kafka 3.7 has.
 *
 * <p>Threading: any thread, several at a time.
 */
public final class BrokerAdmin implements AutoCloseable {

    /** How long a question waits for its answer. A question to a broker that has just died must not wait long: the next one finds another. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

    private final Admin client;
    private final boolean isClusterShared;

    /**
     * Connects to a cluster.
     *
     * @param settings of the client, among them {@code bootstrap.servers}
     * @param isClusterShared whether the cluster also serves others than the test. Then the testkit neither shows nor deletes anything that
     *     the test has not named
     */
    public BrokerAdmin(Map<String, Object> settings, boolean isClusterShared) {
        this.client = Admin.create(settings);
        this.isClusterShared = isClusterShared;
    }

    boolean isClusterShared() {
        return isClusterShared;
    }

    /** {@return the client} */
    public Admin client() {
        return client;
    }

    /** {@return the answer; empty if it is late or an error, or if the argument is null} */
    public <T> Optional<T> ask(@Nullable KafkaFuture<T> answer) {
        if (answer == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(answer.get(ANSWER_LIMIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException noAnswer) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for the answer of a broker", e);
        }
    }

    /**
     * Waits until a change is carried out.
     *
     * @throws IllegalArgumentException if the cluster refuses the change
     * @throws EngineException if there is no answer in time
     */
    void change(String what, Duration limit, KafkaFuture<?> answer) {
        try {
            answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalArgumentException(what + " is refused: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new EngineException("no broker has answered within " + DurationText.of(limit) + ": " + what, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting: " + what, e);
        }
    }

    @Override
    public void close() {
        client.close(Duration.ZERO);
    }
}
