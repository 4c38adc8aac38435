package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.engine.Certificates;
import io.embeddedcluster.internal.engine.Clocks;
import io.embeddedcluster.internal.engine.Disks;
import io.embeddedcluster.internal.engine.Edges;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Links;
import io.embeddedcluster.internal.engine.Processes;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.Refusal;
import io.embeddedcluster.internal.journal.EventJournal;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The common part of the engines that run our own servers. A system adds its name, its nodes and its check.
 *
 * <p>Threading: any thread but an event loop.
 */
public abstract class LiveEngine implements Engine {

    private final LiveNodes live;
    private final RepeatedActions repetitions;

    /** Makes the engine of a running cluster. */
    protected LiveEngine(LiveNodes live) {
        this.live = live;
        this.repetitions = new RepeatedActions(live);
    }

    @Override
    public final long seed() {
        return live.seed();
    }

    @Override
    public final boolean isBooting() {
        return live.slots().stream().anyMatch(NodeSlot::isBooting);
    }

    @Override
    public final Optional<Refusal> refusal(String node) {
        return live.slots().stream()
                .filter(slot -> slot.name().value().equals(node))
                .map(slot -> slot.machine().refusal())
                .findFirst();
    }

    @Override
    public Links links() {
        return new FabricLinks(live);
    }

    @Override
    public final Edges edges() {
        return new NodeEdges(live);
    }

    @Override
    public final Disks disks() {
        return new MachineDisks(live);
    }

    @Override
    public final Processes processes() {
        return new NodeProcesses(live);
    }

    @Override
    public final Clocks clocks() {
        return new MachineClocks(live);
    }

    @Override
    public final Certificates certificates() {
        return new MachineCertificates(live);
    }

    @Override
    public final EventJournal journal() {
        return live.journal();
    }

    @Override
    public final EffectLog effects() {
        return live.effects();
    }

    @Override
    public final RandomGenerator random(long seed, String name) {
        return new RandomStreams(seed).stream(name);
    }

    @Override
    public final Runnable repeat(String name, Duration pause, Runnable round) {
        return repetitions.begin(name, pause, round);
    }

    @Override
    public final void record(String kind, String detail) {
        live.journal().recordByTest("cluster", kind, detail);
    }

    @Override
    public final void forgetEarlierTests() {
        forgetEarlierFindings();
        forgetLosses();
    }

    @Override
    public final void forgetEarlierFindings() {
        live.beginTest();
        forgetOwnFindings();
    }

    /** Forgets the findings that this system keeps itself, as in a ledger. */
    protected void forgetOwnFindings() {}

    /** Forgets the losses of data that the check of the cluster reports now. */
    protected void forgetLosses() {}

    /** As {@link io.embeddedcluster.internal.engine.Defects#requireNoNew}, for the defects of this cluster. */
    public final void requireNoNewDefect() {
        live.requireNoNewDefect();
    }

    @Override
    public final boolean isClosed() {
        return live.isClosed();
    }

    @Override
    public final void close() {
        repetitions.stop(); // so that a round that meets closed nodes is no defect
        try {
            closeNodes();
        } finally {
            repetitions.awaitEnd();
        }
    }

    /** Ends all nodes and frees what the engine needs for them. An engine that has more than nodes extends this method. */
    protected void closeNodes() {
        live.close();
    }
}
