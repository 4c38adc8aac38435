package io.embeddedcluster.internal.zookeeper.replicated;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.Membership;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.zookeeper.config.EnsembleMembership;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import io.embeddedcluster.internal.zookeeper.handler.OperationRules;
import io.embeddedcluster.internal.zookeeper.handler.ReconfigHandler;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.nio.ByteBuffer;

/**
 * Puts a reconfiguration into the leader's log, together with the new members.
 *
 * <p>Members change as soon as the entry is in the log, but only the state before the entry shows which members a request leads
 * to. So a reconfiguration waits until all earlier entries are applied, and all later commands wait for it. Then the state is
 * the same now as when each server applies the entry.
 */
public final class Reconfigurations {

    private final ReplicatedState state;
    private final RaftNode raft;
    private final NodeName self;
    private final OperationRules rules;
    private boolean isWaiting;

    public Reconfigurations(ReplicatedState state, RaftNode raft, NodeName self, OperationRules rules) {
        this.state = state;
        this.raft = raft;
        this.self = self;
        this.rules = rules;
    }

    /** {@return whether a reconfiguration waits, so that all other commands must wait too} */
    boolean isWaiting() {
        return isWaiting;
    }

    /** Called when the waiting reconfiguration may be lost. If it is not, the leader proposes it again. */
    void stopWaiting() {
        isWaiting = false;
    }

    /**
     * Proposes an entry with a reconfiguration. Returns false if it must wait.
     *
     * @throws IllegalArgumentException if the entry has another command, which would wait for ever
     */
    boolean propose(ByteBuffer bytes) {
        CommandEntry entry = CommandEntry.read(bytes);
        if (!(entry.command() instanceof Command.Reconfigure command)) {
            throw new IllegalArgumentException(entry.command() + " is not a reconfiguration");
        }
        if (rules.reconfigEnabled() && raft.isReconfiguring()) {
            return raft.propose(refused(entry, ZkErrorCode.RECONFIG_IN_PROGRESS));
        }
        isWaiting = !raft.isIdleLeader();
        return !isWaiting && decide(entry, bytes, command);
    }

    private boolean decide(CommandEntry entry, ByteBuffer bytes, Command.Reconfigure command) {
        ReconfigHandler.Plan plan = ReconfigHandler.plan(state.tree(), rules, command.request());
        EnsembleConfig next = plan.config();
        if (next == null || state.refusal(command.session(), entry.forwarderId()) != null) {
            return raft.propose(bytes);
        }
        Membership membership = EnsembleMembership.of(next, self);
        if (!raft.isReadyFor(membership)) {
            return raft.propose(refused(entry, ZkErrorCode.NEW_CONFIG_NO_QUORUM));
        }
        boolean isToBeDone = !plan.isOwnLimit() && ReconfigHandler.isPermitted(state.tree(), rules, command.ids());
        return isToBeDone ? raft.propose(bytes, membership) : raft.propose(bytes);
    }

    private static ByteBuffer refused(CommandEntry entry, ZkErrorCode error) {
        Command refusal = new Command.Refuse(entry.command().session(), error);
        return new CommandEntry(entry.wallMillis(), entry.forwarderId(), entry.sequence(), refusal).toBuffer();
    }
}
