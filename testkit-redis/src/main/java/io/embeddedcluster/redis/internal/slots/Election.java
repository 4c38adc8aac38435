package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.BusMessage.Header;
import io.embeddedcluster.redis.internal.slots.BusMessage.VoteRequest;
import java.util.BitSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Lets this replica replace its failed master, if a majority of the masters votes for it. The replica with the most data asks first.
 *
 * @spec https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/ Redis cluster specification, "Replica election and promotion"
 */
final class Election {

    /** The delay gives the message about the failure time to reach all masters. */
    private static final long MAX_DELAY_MILLIS = 500;

    /** If a test sets a short node timeout, the delay is short too. Otherwise the test would mostly wait for the delay. */
    private static final int DELAYS_PER_NODE_TIMEOUT = 10;

    private static final long MIN_TIMEOUT_MILLIS = 2_000;

    /** {@code repl-ping-replica-period}, the longest silence of a master that works. */
    private static final long MASTER_PING_MILLIS = 10_000;

    private final Surroundings around;
    private final ManualFailover manualFailover;
    private final OwnRole role;
    private final TreeSet<String> votes = new TreeSet<>();
    private long startMillis = KnownNode.NEVER;
    private long rank;
    private long epoch;
    private boolean hasAsked;

    Election(Surroundings around, ManualFailover manualFailover, OwnRole role) {
        this.around = around;
        this.manualFailover = manualFailover;
        this.role = role;
    }

    /** Takes the next step, if there is one now. */
    void proceed() {
        Optional<KnownNode> master = around.table().masterOf(around.myself());
        if (master.isEmpty() || !mayReplace(master.get())) {
            return;
        }
        long timeout = Math.max(2 * around.spec().nodeTimeoutMillis(), MIN_TIMEOUT_MILLIS);
        if (around.now() - startMillis > 2 * timeout) {
            plan(master.get());
        }
        if (!hasAsked && !manualFailover.isRunning()) {
            long newRank = Math.max(rank, rank(master.get()));
            startMillis += (newRank - rank) * 2 * delayMillis();
            rank = newRank;
        }
        long age = around.now() - startMillis;
        if (age < 0 || age > timeout) {
            return;
        }
        if (!hasAsked) {
            askForVotes();
        } else if (votes.size() >= around.quorum()) {
            win();
        }
    }

    private boolean mayReplace(KnownNode master) {
        return !master.slots().isEmpty() && (manualFailover.canStart() || (master.isFailed() && !isTooOld()));
    }

    /** {@return whether this replica has been without its master for so long that its data may be too old} */
    private boolean isTooOld() {
        long timeout = around.spec().nodeTimeoutMillis();
        int factor = around.spec().replicaValidityFactor();
        return factor > 0 && around.server().masterSilenceMillis() - timeout > MASTER_PING_MILLIS + timeout * factor;
    }

    private void plan(KnownNode master) {
        votes.clear();
        hasAsked = false;
        rank = manualFailover.isRunning() ? 0 : rank(master);
        startMillis = around.now();
        if (!manualFailover.isRunning()) {
            long delay = delayMillis();
            startMillis += delay + around.random().nextLong(delay) + rank * 2 * delay;
        }
        // The other replicas need the offset of this one for their ranks.
        around.bus()
                .pongTo(around.table().replicasOf(master).stream()
                        .filter(replica -> !replica.equals(around.myself()))
                        .toList());
    }

    // Reference redis#defaults-and-times: the delay until a failed master's replica asks for votes | 0.5 to 1 s | 0.1
    // to 0.2 times `cluster-node-timeout`, and never later than in Redis
    private long delayMillis() {
        return Math.max(1, Math.min(MAX_DELAY_MILLIS, around.spec().nodeTimeoutMillis() / DELAYS_PER_NODE_TIMEOUT));
    }

    /** {@return the number of replicas of this master that have more data} */
    private long rank(KnownNode master) {
        return around.table().replicasOf(master).stream()
                .filter(replica -> !replica.equals(around.myself()))
                .filter(replica -> replica.offset() > around.server().offset())
                .count();
    }

    private void askForVotes() {
        epoch = around.table().nextEpoch();
        hasAsked = true;
        around.bus().sendToAll(new VoteRequest(manualFailover.isRunning()));
    }

    /** Counts a vote. */
    void receive(KnownNode voter, Header header) {
        // A vote of an earlier election of this replica can arrive late.
        if (voter.isVoter() && header.currentEpoch() >= epoch) {
            votes.add(voter.id());
        }
    }

    private void win() {
        long winningEpoch = around.rules().winningEpoch(epoch, around.myself().configEpoch());
        around.table().setConfigEpoch(around.myself(), winningEpoch);
        role.replaceMaster();
        around.server().elected(epoch, (BitSet) around.myself().slots().clone());
    }
}
