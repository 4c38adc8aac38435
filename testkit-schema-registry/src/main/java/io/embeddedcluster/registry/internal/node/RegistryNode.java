package io.embeddedcluster.registry.internal.node;

import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.registry.internal.api.Call;
import io.embeddedcluster.registry.internal.api.Outcome;
import io.embeddedcluster.registry.internal.api.Response;
import io.embeddedcluster.registry.internal.api.Routes;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Subjects;
import io.embeddedcluster.registry.internal.topic.SchemaTopic;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a schema registry. Its memory is a copy of its topic, so it answers reads while the brokers are down.
 *
 * <p>The node works out one request at a time, on another thread, because a parser can take long. If a request needs changes while the topic is busy, it waits,
 * and the node works it out again afterwards. So each write has seen all earlier writes.
 */
public final class RegistryNode implements NodeProgram {

    private static final int INTERNAL_ERROR = 500;

    private final Host host;
    private final RegistryConfig config;
    private final Routes routes;
    private final SchemaTopic topic;
    private final Set<Pending> arrived = new LinkedHashSet<>();
    private final Set<Pending> waitingForTopic = new LinkedHashSet<>();
    private boolean isLoaded;
    private boolean isWorking;
    private boolean isTopicBusy = true;
    private boolean hasPassedBarrier;

    /** Makes a node with an empty memory. The observer sees each change of this memory. */
    public RegistryNode(
            Host host, RegistryConfig config, Supplier<List<Integer>> brokerIds, Consumer<Change> observer) {
        this.host = host;
        this.config = config;
        Subjects subjects = new Subjects();
        routes = new Routes(subjects, config.level());
        topic = new SchemaTopic(host, brokerIds, observer.andThen(change -> change.applyTo(subjects)));
    }

    @Override
    public void start() {
        // Reference schema-registry#errors-and-missing-features: The registry does not support TLS, bearer tokens or a
        // second node. Apicurio's serializers cannot use it, because they need another REST API.
        // Reference schema-registry#storage: Our registry opens its port before it has read the topic `_schemas`.
        host.network().listen(stream -> new RegistryConnection(host, config, this, stream));
        topic.read(() -> {
            isLoaded = true;
            host.journal().record("registry-loaded", "topic=" + Registry.TOPIC);
            arrived.addAll(waitingForTopic);
            waitingForTopic.clear();
            topicIsFree();
        });
    }

    @Override
    public void shutdown(Runnable done) {
        done.run();
    }

    /** {@return the routes, which work on the memory of this run} */
    public Routes routes() {
        return routes;
    }

    // Reference schema-registry#failures-of-the-brokers: the registry starts while the brokers are down | Each request
    // gets the error code 50002 until the registry has read its topic
    /** Serves a request, and gives exactly one answer. */
    public void serve(Call call, Consumer<Response> answer) {
        Pending pending = new Pending(call, answer);
        if (isLoaded) {
            arrived.add(pending);
            workOnNext();
        } else {
            pending.startDeadline();
            waitingForTopic.add(pending);
        }
    }

    private void workOnNext() {
        Set<Pending> queue = isTopicBusy || waitingForTopic.isEmpty() ? arrived : waitingForTopic;
        if (!isWorking && !queue.isEmpty()) {
            Pending next = queue.iterator().next();
            queue.remove(next);
            isWorking = true;
            host.workAside(() -> workOut(next.call), outcome -> {
                isWorking = false;
                carryOut(next, outcome);
                workOnNext();
            });
        }
    }

    /** A call changes nothing, so the node can go on after a defect. */
    private Outcome workOut(Call call) {
        try {
            return call.serve();
        } catch (RuntimeException | Error problem) {
            host.execute(() -> host.defect(problem));
            return new Outcome(Response.error(INTERNAL_ERROR, "The testkit itself has failed: " + problem), List.of());
        }
    }

    // Reference schema-registry#failures-of-the-brokers: the brokers are down, or cut off from the registry | Reads
    // work, and so does the registration of a known schema. A write gets the error code 50002, but can still take
    // effect when the brokers are back
    private void carryOut(Pending pending, Outcome outcome) {
        if (outcome.changes().isEmpty()) {
            pending.answer(outcome.response());
            return;
        }
        pending.startDeadline();
        if (isTopicBusy) {
            waitingForTopic.add(pending);
        } else if (hasPassedBarrier) {
            write(pending, outcome.changes(), () -> {
                pending.answer(outcome.response());
                topicIsFree();
            });
        } else {
            // The last write of the run before may not have been committed when this run read the topic.
            waitingForTopic.add(pending);
            write(
                    pending,
                    List.of(new Change.Barrier()),
                    () -> topic.read(() -> {
                        hasPassedBarrier = true;
                        topicIsFree();
                    }));
        }
    }

    private void write(Pending pending, List<Change> changes, Runnable done) {
        isTopicBusy = true;
        topic.write(
                changes,
                failure -> failure.ifPresentOrElse(
                        error -> {
                            pending.answer(Response.of(error));
                            topicIsFree();
                        },
                        done));
    }

    private void topicIsFree() {
        isTopicBusy = false;
        workOnNext();
    }

    /** A request without an answer. */
    private final class Pending {

        private final Call call;
        private final Consumer<Response> client;
        private Timers.@Nullable Timer deadline;
        private boolean isAnswered;

        Pending(Call call, Consumer<Response> client) {
            this.call = call;
            this.client = client;
        }

        void startDeadline() {
            if (deadline == null) {
                deadline = host.timers()
                        .schedule(
                                config.storeTimeout(),
                                () -> answer(Response.of(new RegistryException(
                                        Code.STORE_TIMED_OUT,
                                        "The registry could not " + (isLoaded ? "write to" : "read") + " the topic "
                                                + Registry.TOPIC + " within "
                                                + config.storeTimeout().toMillis() + " ms"))));
            }
        }

        void answer(Response response) {
            if (!isAnswered) {
                isAnswered = true;
                Optional.ofNullable(deadline).ifPresent(Timers.Timer::cancel);
                waitingForTopic.remove(this);
                client.accept(response);
            }
        }
    }
}
