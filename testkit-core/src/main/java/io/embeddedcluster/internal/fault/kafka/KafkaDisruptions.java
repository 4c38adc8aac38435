package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import io.embeddedcluster.internal.fault.ActiveFaults;
import io.embeddedcluster.internal.fault.Disruption;
import io.embeddedcluster.internal.fault.Disruption.Begun;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The faults of a schedule for the members of groups, for transactions, and for the sessions of ZooKeeper clients. */
record KafkaDisruptions(KafkaEngine engine, ActiveFaults active) {

    private static final List<Capability> OF_GROUPS =
            List.of(KafkaCapability.COORDINATOR_FAULTS, KafkaCapability.GROUPS);
    private static final List<Capability> OF_TRANSACTIONS =
            List.of(KafkaCapability.COORDINATOR_FAULTS, KafkaCapability.TRANSACTIONS);
    private static final List<Capability> OF_SESSIONS =
            List.of(KafkaCapability.SESSION_FAULTS, KafkaCapability.SESSIONS);

    Map<ApplicationFault, Disruption> all() {
        Map<ApplicationFault, Disruption> all = new EnumMap<>(ApplicationFault.class);
        all.put(
                ApplicationFault.EXPIRE_SESSION,
                new Disruption("a ZooKeeper client with a session", OF_SESSIONS, this::expire));
        if (!engine.brokers().isEmpty()) {
            String open = "an open transaction";
            all.put(ApplicationFault.EXPEL_MEMBER, new Disruption("a group with a member", OF_GROUPS, this::expel));
            all.put(
                    ApplicationFault.ADD_MEMBER,
                    new Disruption("a group whose members are plain consumers", OF_GROUPS, this::addMember));
            all.put(ApplicationFault.TIME_OUT_TRANSACTION, new Disruption(open, OF_TRANSACTIONS, this::timeOut));
            all.put(ApplicationFault.FENCE_PRODUCER, new Disruption(open, OF_TRANSACTIONS, this::fence));
        }
        return all;
    }

    /** A member must have got its partitions again, or a series of faults would keep it from all work. */
    private List<GroupState> stableGroups() {
        return engine.groups().groups().stream()
                .filter(group -> !group.members().isEmpty() && group.isStable())
                .toList();
    }

    private Optional<Begun> expel(RandomGenerator random) {
        return Disruption.oneOf(stableGroups(), random)
                .flatMap(group -> Disruption.oneOf(group.members(), random)
                        .filter(member ->
                                new KafkaGroupFaults(engine, active, group.groupId()).tryToExpel(member.memberId()))
                        .map(member -> Begun.once("group " + group.groupId())));
    }

    /** Takes the first group that accepts the consumer, because a group of Kafka Streams accepts none. */
    private Optional<Begun> addMember(RandomGenerator random) {
        List<GroupState> untried = new ArrayList<>(stableGroups());
        while (!untried.isEmpty()) {
            GroupState group = untried.remove(random.nextInt(untried.size()));
            Optional<Fault> member = new KafkaGroupFaults(engine, active, group.groupId()).tryToAddMember();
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
                .filter(id -> new KafkaTransactionFaults(engine, active, id).tryToTimeOut())
                .map(id -> Begun.once("transactional id " + id));
    }

    /** An id without an open transaction can belong to a producer that has ended long ago. */
    private Optional<Begun> fence(RandomGenerator random) {
        return openTransaction(random)
                .filter(id -> new KafkaTransactionFaults(engine, active, id).tryToFence())
                .map(id -> Begun.once("transactional id " + id));
    }

    private Optional<String> openTransaction(RandomGenerator random) {
        return Disruption.oneOf(
                engine.transactions().ids().stream()
                        .filter(id -> engine.transactions()
                                .transaction(id)
                                .filter(present -> present.state().equals("Ongoing"))
                                .isPresent())
                        .toList(),
                random);
    }

    private Optional<Begun> expire(RandomGenerator random) {
        Ensemble ensemble = engine.ensemble();
        List<Long> ofClients = ensemble.sessions().stream()
                .map(SessionState::id)
                .filter(id -> ensemble.client(id)
                        .filter(client -> client.peer().startsWith(LinkName.CLIENT))
                        .isPresent())
                .toList();
        return Disruption.oneOf(ofClients, random)
                .filter(id -> SessionFaultTypes.expire(ensemble, id))
                .map(id -> Begun.once("session 0x" + Long.toHexString(id)));
    }
}
