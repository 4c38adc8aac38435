package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults for the members of groups, and for transactions. */
record CoordinatorFaultTypes(KafkaEngine engine) {

    private static final Predicate<String> COMMITS = FaultType.anyOf("OFFSET_COMMIT", "TXN_OFFSET_COMMIT");
    private static final Predicate<String> WORK = FaultType.anyOf("FETCH", FaultType.EFFECT);

    List<FaultType> all() {
        return Stream.concat(
                        ofCoordinators(),
                        engine.capabilities().contains(KafkaCapability.SHARE_LOCKS) ? ofLocks() : Stream.empty())
                .toList();
    }

    /** An acknowledgement can also travel with the next fetch, which is no moment before its answer. */
    private Stream<FaultType> ofLocks() {
        String story = "the locks of the member ended before its acknowledgement";
        return Stream.of(
                        FaultType.after("end-locks", 2, story, FaultType.anyOf("SHARE_FETCH")),
                        FaultType.before("end-locks", 2, story, FaultType.anyOf("SHARE_ACKNOWLEDGE")))
                .map(faultType -> faultType.does(context -> groups(context)
                        .forEach(group -> engine.coordinatorFaults()
                                .endLocks(group, context.request().member()::equals))));
    }

    private Stream<FaultType> ofCoordinators() {
        return Stream.of(
                FaultType.before("expel-member", 2, "the coordinator expelled the member", COMMITS)
                        .does(this::expel),
                FaultType.after("expel-members", 3, "the coordinator expelled the members of the group", WORK)
                        .does(this::expel),
                FaultType.after("add-member", 3, "another member joined the group for a while", WORK)
                        .does(this::visit),
                FaultType.before(
                                "time-out-transaction",
                                2,
                                "the transaction timed out",
                                FaultType.anyOf("END_TXN", "TXN_OFFSET_COMMIT"))
                        .does(context -> context.request()
                                .named(KafkaAdapter.TRANSACTION)
                                .forEach(engine.coordinatorFaults()::timeOut))
                        .with(SPARES_INPUT));
    }

    /** {@return the group of a commit, the groups that read the topic of a fetch, or for an effect all groups} */
    private List<String> groups(FaultContext context) {
        List<String> topics = context.request().named("topic");
        List<String> named = context.request().named(KafkaAdapter.GROUP);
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
        List<String> groups = groups(context);
        if (engine.groups().groups().stream()
                .noneMatch(group ->
                        groups.contains(group.groupId()) && !group.members().isEmpty())) {
            context.hasNoTarget();
        }
        groups.forEach(
                group -> engine.coordinatorFaults().expel(group, member -> sender.isEmpty() || sender.equals(member)));
    }

    private void visit(FaultContext context) {
        List<Runnable> leavings = groups(context).stream()
                .flatMap(group -> engine.coordinatorFaults().addMember(group).stream())
                .toList();
        if (leavings.isEmpty()) {
            context.hasNoTarget();
        }
        context.release();
        context.awaitOthers();
        leavings.forEach(Runnable::run);
    }
}
