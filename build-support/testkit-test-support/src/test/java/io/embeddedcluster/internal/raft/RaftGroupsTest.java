package io.embeddedcluster.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RaftGroupsTest {

    private static final List<NodeName> NAMES =
            List.of(NodeName.of("node", 1), NodeName.of("node", 2), NodeName.of("node", 3));
    private static final List<String> GROUPS = List.of("orders", "orders/dead");

    private final SimulatedWorld world = new SimulatedWorld(1);
    private final Map<NodeName, RaftGroups> hosts = new LinkedHashMap<>();
    private final Map<String, Member> members = new LinkedHashMap<>();

    private static final class Member implements StateMachine {
        private final List<String> applied = new ArrayList<>();
        private RaftNode node;
        private boolean leads;

        @Override
        public void apply(long index, long term, ByteBuffer entry) {
            applied.add(StandardCharsets.UTF_8.decode(entry.duplicate()).toString());
        }

        @Override
        public ByteBuffer snapshot() {
            throw new AssertionError("the log is short");
        }

        @Override
        public void restore(ByteBuffer snapshot, long lastIndex, long lastTerm) {
            throw new AssertionError("the log is short");
        }

        @Override
        public void roleChanged(RaftRole role, long term, NodeName leader) {
            leads = role == RaftRole.LEADER;
        }
    }

    /** The first node leads the first group, and the second node leads the second group. */
    @BeforeEach
    void boot() {
        NAMES.forEach(world::add);
        bootAll();
        await(() -> member(0, 0).leads && member(1, 1).leads);
    }

    private void bootAll() {
        members.clear();
        NAMES.forEach(this::boot);
        await(() -> members.size() == NAMES.size() * GROUPS.size());
    }

    private void boot(NodeName name) {
        world.machine(name).boot(host -> {
            hosts.put(name, new RaftGroups(host));
            GROUPS.forEach(group -> start(name, group));
        });
    }

    private void start(NodeName name, String group) {
        Member member = new Member();
        member.node = hosts.get(name)
                .start(group, RaftSpec.of(name, NAMES).withFirstCandidate(NAMES.get(GROUPS.indexOf(group))), member);
        members.put(name + group, member);
    }

    private Member member(int node, int group) {
        return members.get(NAMES.get(node) + GROUPS.get(group));
    }

    private void await(BooleanSupplier condition) {
        assertThat(world.runUntil(condition, Duration.ofSeconds(5))).isTrue();
    }

    private void proposeToBothGroups() {
        assertThat(member(0, 0).node.propose(StandardCharsets.UTF_8.encode("coat")))
                .isTrue();
        assertThat(member(1, 1).node.propose(StandardCharsets.UTF_8.encode("hat")))
                .isTrue();
        awaitBothValues();
    }

    private void awaitBothValues() {
        await(() -> members.values().stream().noneMatch(member -> member.applied.isEmpty()));
        for (int node = 0; node < NAMES.size(); node++) {
            assertThat(member(node, 0).applied).containsExactly("coat");
            assertThat(member(node, 1).applied).containsExactly("hat");
        }
    }

    @Test
    void eachGroupHasItsOwnLeaderAndItsOwnLogWhichSurvivesAPowerLoss() {
        proposeToBothGroups();

        NAMES.forEach(name -> world.machine(name).powerLoss());
        bootAll();

        awaitBothValues();
    }

    @Test
    void deletedGroupLeavesNoLogAndTheOtherGroupGoesOn() {
        proposeToBothGroups();

        hosts.values().forEach(groups -> groups.delete("orders"));
        world.runFor(Duration.ofSeconds(1));
        NAMES.forEach(name -> start(name, "orders"));
        await(() -> member(0, 0).leads);

        assertThat(member(0, 0).applied).isEmpty();
        assertThat(member(1, 1).node.propose(StandardCharsets.UTF_8.encode("scarf")))
                .isTrue();
        await(() -> member(2, 1).applied.equals(List.of("hat", "scarf")));
    }

    @Test
    void filesOfAGroupThatHasEndedMeanwhileAreDeleted() {
        proposeToBothGroups();
        NodeName name = NAMES.get(2);
        world.machine(name).crash();
        hosts.remove(name);
        world.machine(name).boot(host -> {
            hosts.put(name, new RaftGroups(host));
            start(name, "orders");
        });
        await(() -> hosts.containsKey(name));
        RaftGroups groups = hosts.get(name);
        assertThat(groups.hasFiles("orders/dead")).isTrue();

        groups.deleteOthers();

        assertThat(groups.hasFiles("orders/dead")).isFalse();
        assertThat(groups.hasFiles("orders")).isTrue();
    }

    @Test
    void memberThatStartsLateAnswersTheFirstCampaign() {
        Member candidate = new Member();
        UnaryOperator<RaftSpec> patient =
                spec -> spec.withTimes(Duration.ofHours(1), Duration.ofHours(2), Duration.ofHours(3));
        hosts.get(NAMES.get(0)).start("late", patient.apply(RaftSpec.of(NAMES.get(0), NAMES)), candidate);
        world.runFor(Duration.ofSeconds(1));

        hosts.get(NAMES.get(1)).start("late", patient.apply(RaftSpec.of(NAMES.get(1), NAMES)), new Member());

        await(() -> candidate.leads);
    }

    @Test
    void groupThatRunsAlreadyIsRefused() {
        assertThatThrownBy(() -> start(NAMES.get(0), "orders")).hasMessage("node-1 runs the group orders already");
    }
}
