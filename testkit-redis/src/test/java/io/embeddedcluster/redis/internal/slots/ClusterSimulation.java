package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.DiskConditions;
import io.embeddedcluster.internal.host.simulated.NetworkConditions;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.host.simulated.Split;
import io.embeddedcluster.redis.internal.slots.SimulatedCluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One simulated run of a cluster, which depends only on the seed: first faults and commands of users, then a quiet time in which the nodes must
 * agree. {@link Votes} and {@link Elections} are checked after each event.
 */
final class ClusterSimulation {

    private static final Duration CHAOS = Duration.ofSeconds(40);
    private static final Duration PEACE = Duration.ofSeconds(60);

    private final SimulatedWorld world;
    private final SimulatedCluster cluster;
    private final List<Split> splits = new ArrayList<>();
    private final Map<Member, Long> lastVotes = new HashMap<>();
    private final List<Integer> movedSlots = new ArrayList<>();
    private final RandomGenerator nemesis;
    /** Whether users move slots and take over masters. Both change epochs without votes, so that two replicas can win the same slot. */
    private final boolean isReconfigured;

    private boolean isChaos = true;

    ClusterSimulation(long seed, ClusterRules rules) {
        this.world = new SimulatedWorld(seed);
        this.nemesis = world.randoms().stream("nemesis");
        RandomGenerator shape = world.randoms().stream("shape");
        ClusterSpec spec = ClusterSpec.withNodeTimeout(Duration.ofMillis(shape.nextInt(500, 1_500)));
        this.isReconfigured = shape.nextInt(3) == 0;
        int masters = shape.nextInt(3) == 0 ? 5 : 3;
        this.cluster = new SimulatedCluster(world, spec, rules, masters, masters + shape.nextInt(2, 6));
        world.afterEachEvent(this::check);
        world.network(conditions(shape));
        world.disk(new DiskConditions(Duration.ofNanos(100_000), Duration.ofMillis(shape.nextInt(1, 100))));
    }

    private static NetworkConditions conditions(RandomGenerator random) {
        boolean isBad = random.nextInt(3) > 0;
        return new NetworkConditions(
                isBad ? random.nextDouble() * 0.1 : 0,
                isBad ? random.nextDouble() * 0.1 : 0,
                Duration.ofNanos(50_000),
                Duration.ofNanos(random.nextLong(100_000, 60_000_000)),
                isBad ? random.nextDouble() * 0.1 : 0,
                Duration.ofMillis(random.nextInt(70, 6_000)));
    }

    SimulatedWorld world() {
        return world;
    }

    int electionCount() {
        return cluster.elections().count();
    }

    /** Runs the simulation. Throws if the nodes break a rule or do not agree at the end. */
    void run() {
        cluster.start();
        world.schedule(Duration.ofMillis(nemesis.nextInt(100, 1_000)), this::disturb);
        world.runFor(CHAOS);
        isChaos = false;
        makePeace();
        if (!world.runUntil(cluster::agrees, PEACE)) {
            throw new AssertionError("the nodes do not agree " + PEACE + " after the last fault:\n" + cluster);
        }
    }

    private void check(@Nullable NodeName name) {
        cluster.votes().requireValid();
        if (!isReconfigured) {
            cluster.elections().requireOneWinner();
        }
        for (Member member : cluster.members()) {
            if (member.machine().name().equals(name) && member.cluster().isPresent()) {
                NodeTable table = member.running().table();
                cluster.elections().requireEpoch(name, table.myself());
                disturbAtTheWorstMoment(member, table);
            }
        }
    }

    /** A node that has just given its vote is the most important one to lose. */
    private void disturbAtTheWorstMoment(Member member, NodeTable table) {
        Long before = lastVotes.put(member, table.lastVoteEpoch());
        if (isChaos && before != null && before < table.lastVoteEpoch() && nemesis.nextBoolean()) {
            world.schedule(
                    Duration.ofNanos(nemesis.nextLong(1, 100_000_000)),
                    () -> stopFor(nemesis.nextBoolean() ? 100 : 3_000, member, Member::losePower));
        }
    }

    /** Lets several replicas ask for votes in the same epoch, or in the next ones. */
    private void failOverTogether(boolean isTakeover) {
        int spreadMillis = nemesis.nextInt(1, 300);
        for (Member member : cluster.members()) {
            world.schedule(
                    Duration.ofMillis(nemesis.nextInt(spreadMillis)),
                    () -> member.command(admin -> admin.failOver(true, isTakeover)));
        }
    }

    private void disturb() {
        if (!isChaos) {
            return;
        }
        List<Member> members = cluster.members();
        Member member = members.get(nemesis.nextInt(members.size()));
        switch (nemesis.nextInt(isReconfigured ? 12 : 10)) {
            case 0, 1 -> stopFor(6_000, member, Member::kill);
            case 2 -> stopFor(6_000, member, Member::losePower);
            case 3 ->
                members.stream()
                        .filter(ignored -> nemesis.nextInt(3) == 0)
                        .toList()
                        .forEach(each -> stopFor(6_000, each, Member::losePower));
            case 4, 5 -> split();
            case 6 -> pause(member);
            case 7 -> world.network(conditions(nemesis));
            case 8 -> member.command(admin -> admin.failOver(nemesis.nextBoolean(), false));
            case 9 -> failOverTogether(false);
            case 10 -> failOverTogether(true);
            default -> moveSlot(member, members.get(nemesis.nextInt(members.size())));
        }
        world.schedule(Duration.ofMillis(nemesis.nextInt(50, 4_000)), this::disturb);
    }

    private void stopFor(int mostMillis, Member member, Consumer<Member> how) {
        if (isChaos && member.machine().isRunning()) {
            how.accept(member);
            world.schedule(Duration.ofMillis(nemesis.nextInt(1, mostMillis)), () -> bootIfDown(member));
        }
    }

    private static void bootIfDown(Member member) {
        if (!member.machine().isRunning()) {
            member.boot();
        }
    }

    /** Moves a slot to another master, in the order in which redis-cli does it. */
    private void moveSlot(Member source, Member target) {
        if (source.cluster().isEmpty()
                || target.cluster().isEmpty()
                || source.self().slotCount() == 0) {
            return;
        }
        int slot = source.self().ranges().get(0).from();
        movedSlots.add(slot);
        String from = source.self().id();
        String to = target.self().id();
        target.command(admin -> admin.importFrom(slot, from));
        source.command(admin -> admin.migrate(slot, to));
        target.command(admin -> admin.assign(slot, to));
        source.command(admin -> admin.assign(slot, to));
    }

    private void split() {
        TreeSet<NodeName> side = new TreeSet<>();
        TreeSet<NodeName> rest = new TreeSet<>();
        cluster.members()
                .forEach(member -> (nemesis.nextInt(3) == 0 ? side : rest)
                        .add(member.machine().name()));
        splits.add(
                nemesis.nextInt(3) == 0
                        ? Split.oneWay(world.fabric(), side, rest)
                        : Split.between(world.fabric(), side, rest));
        world.schedule(Duration.ofMillis(nemesis.nextInt(100, 8_000)), this::heal);
    }

    private void heal() {
        splits.forEach(Split::heal);
        splits.clear();
    }

    private void pause(Member member) {
        member.machine().pause();
        world.schedule(Duration.ofMillis(nemesis.nextInt(100, 6_000)), member.machine()::resume);
    }

    private void makePeace() {
        heal();
        world.network(NetworkConditions.GOOD);
        world.disk(DiskConditions.GOOD);
        cluster.members().forEach(member -> {
            member.machine().resume();
            bootIfDown(member);
        });
        world.schedule(Duration.ofSeconds(1), this::closeSlots);
        if (isReconfigured) {
            world.schedule(PEACE.dividedBy(2), this::adoptSlots);
        }
    }

    /** Ends moves of slots that a fault has interrupted, because only a user can do that. */
    private void closeSlots() {
        cluster.members().forEach(member -> {
            TreeSet<Integer> open =
                    new TreeSet<>(member.running().table().importing().keySet());
            open.addAll(member.running().table().migrating().keySet());
            open.forEach(slot -> member.command(admin -> admin.stop(slot)));
        });
    }

    /**
     * A fault can make the target of a move miss its commands, while the source gives the slot away. Then no master claims the slot until a user
     * repairs it, as {@code redis-cli --cluster fix} does. This repair leaves each slot alone that any master claims.
     */
    private void adoptSlots() {
        BitSet orphans = new BitSet();
        movedSlots.forEach(orphans::set);
        cluster.members()
                .forEach(member -> orphans.andNot(member.running().table().ownSlots()));
        Member master = cluster.members().stream()
                .filter(member -> member.self().isVoter())
                .findFirst()
                .orElseThrow();
        String id = master.self().id();
        orphans.stream()
                .forEach(slot -> master.command(admin -> {
                    admin.importFrom(slot, id);
                    admin.assign(slot, id);
                }));
    }
}
