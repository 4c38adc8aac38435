package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.ChaosTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The faults of explorations and schedules for the members of groups, and for transactions. Both inject them as a test does. */
record CoordinatorFaultTypes(KafkaEngine engine, ActiveFaults active) {

    private static final Predicate<String> COMMITS = FaultType.anyOf("OFFSET_COMMIT", "TXN_OFFSET_COMMIT");
    private static final Predicate<String> WORK = FaultType.anyOf("FETCH", FaultType.EFFECT);

    /** A stale write does the most harm if it comes last. Without this time, it would race with the next writes of the new owner. */
    private static final Duration LEAD_OF_NEW_OWNER = Duration.ofMillis(250);

    private static final String EXPELLED = "the coordinator expelled the members of the group";
    private static final String OPEN = "an open transaction";

    private KafkaGroupFaults group(String id) {
        return new KafkaGroupFaults(engine, active, id);
    }

    private KafkaTransactionFaults transaction(String id) {
        return new KafkaTransactionFaults(engine, active, id);
    }

    List<FaultType> all() {
        return Stream.concat(
                        ofCoordinators(),
                        engine.capabilities().contains(EngineCapability.SHARE_LOCKS) ? ofLocks() : Stream.empty())
                .toList();
    }

    // Reference kafka#faults-by-name: `SHARE_FETCH`, `SHARE_ACKNOWLEDGE` | `end-locks` | a member of a share group
    // loses the locks of its records, so the broker delivers these records again
    /** An acknowledgement can also travel with the next fetch, which is no moment before its answer. */
    private Stream<FaultType> ofLocks() {
        String story = "the locks of the member ended before its acknowledgement";
        return Stream.of(
                        FaultType.after("end-locks", 2, story, FaultType.anyOf("SHARE_FETCH")),
                        FaultType.before("end-locks", 2, story, FaultType.anyOf("SHARE_ACKNOWLEDGE")))
                .map(faultType -> faultType.does(context -> actOnEach(
                        context,
                        groups(context),
                        group -> engine.coordinatorFaults()
                                .endLocks(group, context.request().member()::equals))));
    }

    private static void actOnEach(FaultContext context, List<String> ids, Predicate<String> action) {
        context.reportTarget(!ids.stream().filter(action).toList().isEmpty());
    }

    // Reference kafka#faults-by-name: an offset commit | `expel-member` | the coordinator removes the consumer from its
    // group, as if the consumer had timed out
    // Reference kafka#faults-by-name: the end of a transaction, or an offset commit in a transaction |
    // `time-out-transaction` | the coordinator aborts the transaction, as if it had timed out
    // Reference kafka#faults-by-name: `FETCH`, or when your application [reports work](../checks.md#effects) to the
    // testkit | `add-member`, `expel-members` | the consumer group rebalances while your consumer works on records.
    // With `add-member`, another member joins the group for a while. With `expel-members`, the coordinator removes all
    // members from the group. The testkit delays the fetch or the report by up to 6 s, until your consumer has learned
    // of the change from a heartbeat
    private Stream<FaultType> ofCoordinators() {
        return Stream.of(
                FaultType.before("expel-member", 2, "the coordinator expelled the member", COMMITS)
                        .does(this::expel)
                        .scheduledAs(ApplicationFault.EXPEL_MEMBER, "a group with a member", this::expelOne),
                FaultType.after("expel-members", 3, EXPELLED, WORK)
                        .does(context -> announce(context, () -> expel(context))),
                FaultType.before(
                                "expel-members",
                                5,
                                EXPELLED,
                                FaultType.anyOf(FaultType.EFFECT).negate())
                        .with(FaultType.Trait.AT_OTHER_SYSTEMS, FaultType.Trait.NEEDS_RIVAL)
                        .does(this::replaceCaller),
                FaultType.after("add-member", 3, "another member joined the group for a while", WORK)
                        .does(this::visit)
                        .scheduledAs(
                                ApplicationFault.ADD_MEMBER,
                                "a group whose members are plain consumers",
                                this::addMember),
                FaultType.before(
                                "time-out-transaction",
                                2,
                                "the transaction timed out",
                                FaultType.anyOf("END_TXN", "TXN_OFFSET_COMMIT"))
                        .does(context -> actOnEach(
                                context,
                                context.request().named(KafkaAdapter.TRANSACTION),
                                id -> transaction(id).tryToTimeOut()))
                        .scheduledAs(ApplicationFault.TIME_OUT_TRANSACTION, OPEN, this::timeOut)
                        .with(SPARES_INPUT),
                FaultType.withoutMoment("fence-producer")
                        .scheduledAs(ApplicationFault.FENCE_PRODUCER, OPEN, this::fence));
    }

    /** {@return the group of a commit, the groups that read the topic of a fetch, or for an effect all groups} */
    private List<String> groups(FaultContext context) {
        List<String> topics = context.request().named("topic");
        List<String> named = context.request().named(KafkaTraffic.GROUP);
        return !named.isEmpty()
                ? named
                : engine.groups().groups().stream()
                        .filter(group -> topics.isEmpty()
                                || group.members().stream()
                                        .flatMap(member -> member.assignment().stream())
                                        .anyMatch(partition -> topics.contains(partition.topic())))
                        .map(GroupState::groupId)
                        .toList();
    }

    private void expel(FaultContext context) {
        String sender = context.request().member();
        actOnEach(
                context,
                groups(context),
                id -> sender.isEmpty() ? group(id).tryToExpelAll() : group(id).tryToExpel(sender));
    }

    // Reference kafka#faults-by-name: your consumer's HTTP call, or its write to another system such as a database |
    // `expel-members` | the coordinator removes all members from the consumer group. The testkit delays your consumer's
    // request until the other members have joined again, have taken over the partitions, and have worked for 250 ms. So
    // your consumer's write arrives after the writes of the member that now owns its partition. The group needs at
    // least two members
    /** The consumer that waits for another system cannot join again, so the other members take its partitions. */
    private void replaceCaller(FaultContext context) {
        List<GroupState> groups = engine.groups().groups().stream()
                .filter(group -> group.members().size() > 1)
                .toList();
        actOnEach(
                context,
                groups.stream().map(GroupState::groupId).toList(),
                id -> group(id).tryToExpelAll());
        if (!groups.isEmpty()) {
            new Heartbeats(engine).awaitNews(context, Heartbeats.membersOf(groups));
            context.awaitTakeover();
            context.sleep(LEAD_OF_NEW_OWNER);
        }
    }

    private void visit(FaultContext context) {
        List<Fault> guests = new ArrayList<>();
        announce(
                context,
                () -> groups(context).forEach(id -> group(id).tryToAddMember().ifPresent(guests::add)));
        context.reportTarget(!guests.isEmpty());
        context.awaitOthers();
        guests.forEach(Fault::close);
    }

    /** Changes the groups of a fetch or an effect, and lets the moment go on when their members learn of the change. */
    private void announce(FaultContext context, Runnable change) {
        Heartbeats heartbeats = new Heartbeats(engine);
        List<GroupState.Member> members = Heartbeats.membersOf(groups(context).stream()
                .flatMap(id -> engine.groups().group(id).stream())
                .toList());
        if (context.request().api().equals(FaultType.EFFECT)) {
            change.run();
            heartbeats.awaitNews(context, members);
            context.release();
        } else {
            heartbeats.changeAtFetch(context, members, change);
        }
    }

    /** A member must have got its partitions again, or a series of faults would keep it from all work. */
    private List<GroupState> stableGroups() {
        return engine.groups().groups().stream()
                .filter(group -> !group.members().isEmpty() && group.isStable())
                .toList();
    }

    private Optional<Begun> expelOne(RandomGenerator random) {
        return ChaosTarget.oneOf(stableGroups(), random)
                .flatMap(group -> ChaosTarget.oneOf(group.members(), random)
                        .filter(member -> group(group.groupId()).tryToExpel(member.memberId()))
                        .map(member -> Begun.once("group " + group.groupId())));
    }

    /** Takes the first group that accepts the consumer, because a group of Kafka Streams accepts none. */
    private Optional<Begun> addMember(RandomGenerator random) {
        List<GroupState> untried = new ArrayList<>(stableGroups());
        while (!untried.isEmpty()) {
            GroupState group = untried.remove(random.nextInt(untried.size()));
            Optional<Fault> member = group(group.groupId()).tryToAddMember();
            if (member.isPresent()) {
                return Optional.of(
                        new Begun("group " + group.groupId(), () -> hasRebalanced(group), member.get()::close));
            }
        }
        return Optional.empty();
    }

    private boolean hasRebalanced(GroupState before) {
        return engine.groups()
                .group(before.groupId())
                .filter(now -> now.epoch() > before.epoch() && now.isStable())
                .isPresent();
    }

    private Optional<Begun> timeOut(RandomGenerator random) {
        return openTransaction(random)
                .filter(id -> transaction(id).tryToTimeOut())
                .map(id -> Begun.once("transactional id " + id));
    }

    /** An id without an open transaction can belong to a producer that has ended long ago. */
    private Optional<Begun> fence(RandomGenerator random) {
        return openTransaction(random)
                .filter(id -> transaction(id).tryToFence())
                .map(id -> Begun.once("transactional id " + id));
    }

    private Optional<String> openTransaction(RandomGenerator random) {
        return ChaosTarget.oneOf(openTransactions(), random);
    }

    List<String> openTransactions() {
        return engine.transactions().ids().stream()
                .filter(id -> engine.transactions()
                        .transaction(id)
                        .filter(present -> present.state().equals("Ongoing"))
                        .isPresent())
                .toList();
    }
}
