package io.embeddedcluster.internal.fault.kafka;

import static io.embeddedcluster.internal.hazard.Hazard.Trait.SPARES_INPUT;

import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Scene;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The hazards for the members of groups, and for transactions. */
record CoordinatorHazards(KafkaEngine engine) {

    private static final Predicate<String> COMMITS = Hazard.anyOf("OFFSET_COMMIT", "TXN_OFFSET_COMMIT");
    private static final Predicate<String> WORK = Hazard.anyOf("FETCH", Hazard.EFFECT);

    List<Hazard> all() {
        return Stream.concat(
                        ofCoordinators(),
                        engine.capabilities().contains(KafkaCapability.SHARE_LOCKS) ? ofLocks() : Stream.empty())
                .toList();
    }

    /** An acknowledgement can also travel with the next fetch, which is no moment before its answer. */
    private Stream<Hazard> ofLocks() {
        String story = "the locks of the member ended before its acknowledgement";
        return Stream.of(
                        Hazard.after("end-locks", 2, story, Hazard.anyOf("SHARE_FETCH")),
                        Hazard.before("end-locks", 2, story, Hazard.anyOf("SHARE_ACKNOWLEDGE")))
                .map(hazard -> hazard.does(scene -> groups(scene)
                        .forEach(group -> engine.coordinatorFaults()
                                .endLocks(group, scene.request().member()::equals))));
    }

    private Stream<Hazard> ofCoordinators() {
        return Stream.of(
                Hazard.before("expel-member", 2, "the coordinator expelled the member", COMMITS)
                        .does(this::expel),
                Hazard.after("expel-members", 3, "the coordinator expelled the members of the group", WORK)
                        .does(this::expel),
                Hazard.after("add-member", 3, "another member joined the group for a while", WORK)
                        .does(this::visit),
                Hazard.before(
                                "time-out-transaction",
                                2,
                                "the transaction timed out",
                                Hazard.anyOf("END_TXN", "TXN_OFFSET_COMMIT"))
                        .does(scene -> scene.request()
                                .named(KafkaProduction.TRANSACTION)
                                .forEach(engine.coordinatorFaults()::timeOut))
                        .with(SPARES_INPUT));
    }

    /** {@return the group of a commit, the groups that read the topic of a fetch, or for an effect all groups} */
    private List<String> groups(Scene scene) {
        List<String> topics = scene.request().named("topic");
        List<String> named = scene.request().named(KafkaProduction.GROUP);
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

    private void expel(Scene scene) {
        String sender = scene.request().member();
        groups(scene)
                .forEach(group ->
                        engine.coordinatorFaults().expel(group, member -> sender.isEmpty() || sender.equals(member)));
    }

    private void visit(Scene scene) {
        List<Runnable> leavings = groups(scene).stream()
                .flatMap(group -> engine.coordinatorFaults().addMember(group).stream())
                .toList();
        scene.release();
        scene.awaitOthers();
        leavings.forEach(Runnable::run);
    }
}
