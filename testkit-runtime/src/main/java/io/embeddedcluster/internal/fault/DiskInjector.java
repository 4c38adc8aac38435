package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.DiskFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.DiskFault;
import io.embeddedcluster.internal.engine.DiskFault.Kind;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.Firing;
import io.embeddedcluster.internal.engine.NodeCapability;
import java.time.Duration;

/**
 * Injects faults into the disk of one node. Immutable. Threading: any thread but an event loop.
 *
 * @param node the node's name
 * @param recordFiles finds the files with the records of a topic
 * @param firing which of the matching disk accesses the fault disturbs
 */
public record DiskInjector(Engine engine, ActiveFaults active, String node, RecordFiles recordFiles, Firing firing)
        implements DiskFaults {

    @Override
    public DiskFaults times(int count) {
        return with(firing.times(count));
    }

    @Override
    public DiskFaults onCall(int number) {
        return with(firing.onCall(number));
    }

    @Override
    public DiskFaults withProbability(double probability) {
        return with(firing.withProbability(probability));
    }

    private DiskFaults with(Firing other) {
        active.demandLastCall();
        return new DiskInjector(engine, active, node, recordFiles, other);
    }

    DiskFaults drawingFrom(String stream) {
        return new DiskInjector(engine, active, node, recordFiles, firing.drawingFrom(stream));
    }

    @Override
    public Fault full() {
        return happen("disk of " + node + " is full", Kind.FULL, Duration.ZERO);
    }

    @Override
    public Fault syncFails() {
        return happen("syncs of " + node + " fail", Kind.SYNC_FAILS, Duration.ZERO);
    }

    @Override
    public Fault syncLies() {
        return happen("syncs of " + node + " lie", Kind.SYNC_LIES, Duration.ZERO);
    }

    @Override
    public Fault syncTakes(Duration time) {
        Durations.requirePositive("time", time);
        return happen("syncs of " + node + " take " + time.toMillis() + " ms longer", Kind.SYNC_TAKES, time);
    }

    @Override
    public Fault tears() {
        return happen("losses of power tear what " + node + " has not synced", Kind.TEARS, Duration.ZERO);
    }

    @Override
    public Fault readFails() {
        return happen("reads of " + node + " fail", Kind.READ_FAILS, Duration.ZERO);
    }

    @Override
    public Fault flipsBit(String topic) {
        return damage("damage", topic, Kind.FLIPS_BIT);
    }

    @Override
    public Fault misdirects(String topic) {
        return damage("misdirect", topic, Kind.MISDIRECTS);
    }

    private Fault damage(String what, String topic, Kind kind) {
        String description = "writes of " + node + " " + what + " records of topic " + topic + firing;
        if (topic.isEmpty()) {
            throw new IllegalArgumentException("topic: empty (expected: a name)");
        }
        return add(description, new DiskFault(kind, recordFiles.of(node, topic), firing, Duration.ZERO));
    }

    @Override
    public Fault crashAtWrite() {
        return happen(node + " crashes at a write", Kind.CRASH_AT_WRITE, Duration.ZERO);
    }

    @Override
    public Fault crashBeforeSync() {
        return happen(node + " crashes before a sync", Kind.CRASH_BEFORE_SYNC, Duration.ZERO);
    }

    @Override
    public Fault crashAfterSync() {
        return happen(node + " crashes after a sync", Kind.CRASH_AFTER_SYNC, Duration.ZERO);
    }

    private Fault happen(String what, Kind kind, Duration time) {
        return add(what + firing, new DiskFault(kind, file -> true, firing, time));
    }

    private Fault add(String description, DiskFault fault) {
        active.require(NodeCapability.DISK_FAULTS, description);
        return active.add(description, engine.disks().disturb(node, description, fault));
    }
}
