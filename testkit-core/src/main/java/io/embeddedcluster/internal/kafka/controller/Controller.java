package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.znode.BrokerRegistrar;
import io.embeddedcluster.internal.kafka.znode.MetadataListener;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One broker's part in the election of the controller: its {@link ControllerState}, and the events that change this state.
 *
 * <pre>
 *   Candidate --(image shows no controller)--&gt; Electing --(won)--&gt; Elected --(image caught up)--&gt; Active
 *       ^                                         |                  |                            |
 *       +--(lost, or no answer)-------------------+                  |                            |
 *       +--(resigned: session over, another broker is the controller, a write fenced)-------------+
 *
 *   any --(the broker is about to stop)--&gt; Retired
 * </pre>
 *
 * <p>{@link ControllerElection} decides the election. {@link ActiveController} does the controller's work.
 *
 * <p>Threading: the broker's event loop.
 */
public final class Controller implements ZnodeStore.Listener, MetadataListener {

    private final Host host;
    private final ZnodeStore tree;
    private final MetadataWatcher watcher;
    private final BrokerRegistrar registrar;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final int nodeId;
    private final NodeObserver observer;
    private final ControllerElection election;
    private final TopicAdmin topicAdmin;
    private final LeaderElections elections;
    private final Reassignments reassignments;

    private ControllerState state = new ControllerState.Candidate();

    /**
     * Makes a candidate. It takes part in an election as soon as the broker is registered and has read the znodes.
     *
     * @param observer gets elections of leaders from outside the ISR
     */
    public Controller(
            Host host,
            ZnodeStore tree,
            MetadataWatcher watcher,
            BrokerRegistrar registrar,
            Supplier<BrokerConfig> config,
            BrokerRules rules,
            int nodeId,
            NodeObserver observer) {
        this.host = host;
        this.tree = tree;
        this.watcher = watcher;
        this.registrar = registrar;
        this.config = config;
        this.rules = rules;
        this.nodeId = nodeId;
        this.observer = observer;
        this.election = new ControllerElection(tree, host.clock(), nodeId);
        this.topicAdmin = new TopicAdmin(host, watcher, this, config, rules);
        this.elections = new LeaderElections(host.timers(), watcher, this, config, rules);
        this.reassignments = new Reassignments(
                host.timers(),
                this,
                config,
                rules,
                new AssignmentWriter(tree, watcher, this, config, rules, host.journal(), observer),
                () -> Placement.of(watcher, config.get().release()));
        tree.listen(this);
        watcher.listen(this);
        registrar.whenRegistered(this::act);
    }

    /** {@return whether this broker believes that it is the controller, and has caught up} */
    public boolean isActive() {
        return state.isActive();
    }

    /** {@return the controller epoch of this broker, -1 while it is not the controller} */
    public int epoch() {
        return state.term().map(ControllerTerm::epoch).orElse(-1);
    }

    /** {@return the creation and deletion of topics; answers NOT_CONTROLLER while this broker is not the controller} */
    public TopicAdmin topicAdmin() {
        return topicAdmin;
    }

    /** {@return the leader elections for administrators; answers NOT_CONTROLLER while this broker is not the controller} */
    public LeaderElections elections() {
        return elections;
    }

    /** {@return the reassignment of partitions to other brokers; answers NOT_CONTROLLER while this broker is not the controller} */
    public Reassignments reassignments() {
        return reassignments;
    }

    /**
     * Resigns if this broker is the controller, and takes part in no further election. A broker calls this when it stops, after it has
     * handed over its partitions.
     *
     * @param whenDone runs once, when {@code /controller} is free or belongs to another broker, or the connection is lost
     */
    public void retire(Runnable whenDone) {
        Optional<ControllerTerm> left = state.term();
        resign("retired");
        state = new ControllerState.Retired();
        if (left.isEmpty()) {
            host.execute(whenDone);
            return;
        }
        tree.write(
                left.get().fenced(List.of(ZnodeChange.delete(ZnodePaths.CONTROLLER, ZnodeChange.ANY_VERSION)), rules),
                _ -> whenDone.run());
    }

    @Override
    public void connected(boolean isNewSession) {
        if (isNewSession) {
            resign("new session");
        }
        state = state.reconnected();
        actWhenCaughtUp();
    }

    @Override
    public void expired() {
        resign("session expired");
    }

    @Override
    public void imageChanged(MetadataImage before, MetadataImage after) {
        topicAdmin.imageChanged(after); // first, because clients wait for these answers
        elections.imageChanged(after);
        act();
    }

    /**
     * Makes changes that only the controller may make.
     *
     * @param callback gets the result. {@link ZnodeStore.Written#failedIndex} counts from the first of these changes. It is -1 if the write
     *     was fenced; then this broker has already resigned
     * @throws IllegalStateException if this broker is not the controller
     */
    void write(List<ZnodeChange> changes, Consumer<ZnodeStore.Written> callback) {
        ControllerTerm writer = state.term()
                .orElseThrow(() -> new IllegalStateException("broker " + nodeId + " is not the controller"));
        tree.write(writer.fenced(changes, rules), written -> {
            boolean isFenced = written.failedIndex() == 0;
            if (isFenced && state.term().filter(writer::equals).isPresent()) {
                resign("fenced");
            }
            int index = written.failedIndex() <= 0 ? -1 : written.failedIndex() - 1;
            callback.accept(new ZnodeStore.Written(written.outcome(), index, written.zxid()));
        });
    }

    /** Acts on the next image that has caught up with the ensemble. */
    void actWhenCaughtUp() {
        watcher.whenCaughtUp(this::act);
    }

    /** Acts on the present image. */
    void act() {
        if (watcher.isLoaded()) {
            state.act(this, watcher.image());
        }
    }

    // -------------------------------------------------------------------------------------- what the states ask for

    /** Another broker is the controller, or there is no controller. This broker resigns, and may take part in the next election. */
    void replacedBy(MetadataImage image) {
        resign("controller is " + image.controllerId());
        act();
    }

    /**
     * Takes part in an election. If the image shows this broker as the controller, an earlier attempt may have succeeded although its
     * answer was lost.
     */
    void elect(MetadataImage image) {
        if (!image.hasController()) {
            if (registrar.isRegistered()) {
                attempt(election::elect);
            }
        } else if (image.controllerId() == nodeId) {
            attempt(election::checkLostAnswer);
        }
    }

    boolean isThisBroker(int controllerId) {
        return controllerId == nodeId;
    }

    private void attempt(Consumer<Consumer<ElectionOutcome>> way) {
        ControllerState electing = new ControllerState.Electing();
        state = electing;
        way.accept(outcome -> {
            if (state == electing) {
                state = new ControllerState.Candidate();
                outcome.apply(this);
            }
        });
    }

    /** This broker has won the election. It starts to work when its image contains everything that was written before. */
    void elected(ControllerTerm won) {
        ControllerState elected = new ControllerState.Elected(won);
        state = elected;
        host.journal().record("controller-elected", "node=" + nodeId + " controllerEpoch=" + won.epoch());
        watcher.whenCaughtUp(() -> {
            if (state == elected) {
                state = new ControllerState.Active(
                        new ActiveController(host, tree, watcher, config, rules, this, won, observer));
                act();
            }
        });
    }

    /**
     * Waits while the image shows the former session's {@code /controller}. If it is gone already, no further event will come, so this
     * broker acts now.
     */
    void awaitEndOfFormerSession() {
        if (!isThisBroker(watcher.image().controllerId())) {
            act();
        }
    }

    private void resign(String reason) {
        ControllerTerm left = state.term().orElse(null);
        if (left == null) {
            return;
        }
        state = state.resigned();
        host.journal()
                .record(
                        "controller-resigned",
                        "node=" + nodeId + " controllerEpoch=" + left.epoch() + " reason=" + reason);
        topicAdmin.controllerResigned();
        elections.controllerResigned();
    }
}
