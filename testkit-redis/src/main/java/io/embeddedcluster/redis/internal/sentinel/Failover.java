package io.embeddedcluster.redis.internal.sentinel;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The attempts of one sentinel to replace the master.
 *
 * <pre>
 *        a quorum misses          a majority            INFO says              the replicas
 *        the master               has voted             role:master            follow
 *   NONE --------------&gt; ELECTION ----------&gt; PROMOTION -----------&gt; REDIRECTION -------&gt; NONE
 * </pre>
 *
 * <p>After an attempt, and after a vote for another sentinel, the sentinel waits twice the {@code failover-timeout}.
 */
final class Failover {

    private static final long LONGEST_ELECTION_MILLIS = 10_000;

    private enum Step {
        NONE,
        ELECTION,
        PROMOTION,
        REDIRECTION
    }

    /** How far a replica has followed the order to copy the new master. The names are those in the flags and events of Redis. */
    private enum Progress {
        SENT,
        INPROG,
        DONE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Sentinel sentinel;
    private final SentinelSpec spec;
    private final RandomGenerator random;
    private final Map<WatchedServer, Progress> redirected = new LinkedHashMap<>();
    private Step step = Step.NONE;
    private long stepMillis;
    private long attemptMillis = Peer.LONG_AGO;
    private long epoch;
    private long savedEpoch = -1;
    private boolean isForced;
    private String vote = "*";
    private Optional<WatchedServer> promoted = Optional.empty();

    Failover(Sentinel sentinel) {
        this.sentinel = sentinel;
        this.spec = sentinel.spec();
        this.random = sentinel.host.random("failover");
    }

    boolean isRunning() {
        return step != Step.NONE;
    }

    /** {@return the new master from its promotion on} */
    Optional<WatchedServer> successor() {
        return promoted.filter(server -> step == Step.REDIRECTION);
    }

    /** {@return the sentinel that has got the last vote of this sentinel} The caller must save the state before it answers. */
    String voteFor(String id, long askedEpoch) {
        SentinelState state = sentinel.state;
        sentinel.learnEpoch(askedEpoch);
        if (sentinel.seat.rules().mayVote(state.lastVoteEpoch, askedEpoch) && state.currentEpoch == askedEpoch) {
            vote = id;
            state.lastVoteEpoch = askedEpoch;
            attemptMillis = now() + random.nextLong(spec.pingMillis());
            sentinel.publish("+vote-for-leader", id + " " + askedEpoch);
        }
        return vote;
    }

    /** @param needsNoVotes true for {@code SENTINEL FAILOVER} */
    void begin(boolean needsNoVotes) {
        long wanted = sentinel.seat.rules().nextEpoch(sentinel.state.currentEpoch);
        epoch = wanted;
        isForced = needsNoVotes;
        sentinel.learnEpoch(wanted);
        enter(Step.ELECTION, "+try-failover", sentinel.master());
        voteFor(sentinel.id(), wanted);
        sentinel.save(() -> {
            savedEpoch = wanted;
            if (!needsNoVotes) {
                sentinel.others.forEach(OtherSentinel::ask);
            }
        });
    }

    void proceed() {
        switch (step) {
            case NONE -> {
                if (sentinel.isMasterAgreedDown() && now() - attemptMillis >= 2L * spec.failoverTimeoutMillis()) {
                    begin(false);
                }
            }
            case ELECTION -> countVotes();
            case PROMOTION -> {
                if (isLate()) {
                    abort("slave-timeout");
                }
            }
            case REDIRECTION -> redirect(promoted.orElseThrow());
        }
    }

    private void countVotes() {
        long count = (vote.equals(sentinel.id()) ? 1 : 0)
                + sentinel.others.stream()
                        .filter(other -> other.hasVotedFor(sentinel.id(), epoch))
                        .count();
        if (savedEpoch == epoch
                && (isForced
                        || (epoch == sentinel.state.currentEpoch
                                && count >= sentinel.seat.rules().neededVoteCount(spec)))) {
            sentinel.publish("+elected-leader", sentinel.master());
            sentinel.publish("+failover-state-select-slave", sentinel.master());
            promoted = bestReplica().filter(WatchedServer::lead);
            promoted.ifPresentOrElse(this::awaitPromotion, () -> abort("no-good-slave"));
        } else if (now() - stepMillis > Math.min(LONGEST_ELECTION_MILLIS, spec.failoverTimeoutMillis())) {
            abort("not-elected");
        }
    }

    Optional<WatchedServer> bestReplica() {
        return sentinel.replicas().stream()
                .filter(replica -> replica.canReplace(sentinel.master()))
                .min(Comparator.comparingLong(WatchedServer::priority)
                        .thenComparingLong(replica -> -replica.offset())
                        .thenComparing(WatchedServer::runId));
    }

    private void awaitPromotion(WatchedServer replica) {
        sentinel.publish("+selected-slave", replica);
        sentinel.publish("+failover-state-send-slaveof-noone", replica);
        enter(Step.PROMOTION, "+failover-state-wait-promotion", replica);
        if (!isForced) {
            sentinel.noteElection(replica, epoch);
        }
    }

    /** A server has answered {@code INFO}. */
    void informed(WatchedServer server) {
        if (step == Step.PROMOTION && promoted.equals(Optional.of(server)) && server.reportsMaster()) {
            sentinel.state.configEpoch = epoch;
            enter(Step.REDIRECTION, "+promoted-slave", server);
            sentinel.publish("+failover-state-reconf-slaves", sentinel.master());
            sentinel.save(() -> sentinel.peers().forEach(Peer::announce));
        }
        if (redirected.get(server) == Progress.SENT
                && promoted.filter(server::follows).isPresent()) {
            advance(server, Progress.INPROG);
        }
        if (redirected.get(server) == Progress.INPROG && server.hasMasterLink()) {
            advance(server, Progress.DONE);
        }
    }

    private void advance(WatchedServer replica, Progress progress) {
        redirected.put(replica, progress);
        sentinel.publish("+slave-reconf-" + progress.word(), replica);
    }

    // Reference redis#cluster-and-sentinels: In a failover, a sentinel orders the replicas to follow the new master. If
    // a replica does not obey, our sentinel waits for `failover-timeout` before it continues. Redis waits 10 s.
    /** Only {@code parallel-syncs} replicas copy the new master at a time, until the time is over. */
    private void redirect(WatchedServer master) {
        List<WatchedServer> behind = sentinel.replicas().stream()
                .filter(replica ->
                        !replica.equals(master) && !replica.isDown() && redirected.get(replica) != Progress.DONE)
                .toList();
        for (WatchedServer replica : behind) {
            boolean hasTurn = behind.stream().filter(redirected::containsKey).count() < spec.parallelSyncCount();
            if (hasTurn && !redirected.containsKey(replica) && replica.follow(master)) {
                advance(replica, Progress.SENT);
            }
        }
        if (behind.isEmpty() || isLate()) {
            end(master, behind);
        }
    }

    /** The replicas that are still behind get the order without waiting for their turn. */
    private void end(WatchedServer master, List<WatchedServer> behind) {
        if (isLate()) {
            sentinel.publish("+failover-end-for-timeout", sentinel.master());
        }
        sentinel.publish("+failover-end", sentinel.master());
        for (WatchedServer replica : behind) {
            if (redirected.get(replica) != Progress.SENT && replica.follow(master)) {
                sentinel.publish("+slave-reconf-sent-be", replica);
            }
        }
        sentinel.switchTo(master.port);
    }

    private void abort(String reason) {
        enter(Step.NONE, "-failover-abort-" + reason, sentinel.master());
        promoted = Optional.empty();
    }

    /** Ends the attempt, and the wait after it. */
    void masterSwitched() {
        step = Step.NONE;
        promoted = Optional.empty();
        redirected.clear();
        attemptMillis = Peer.LONG_AGO;
    }

    /** {@return the flag that the failover gives a server, after a comma; or an empty text} */
    String flagOf(WatchedServer server) {
        if (isRunning() && server.equals(sentinel.master())) {
            return ",failover_in_progress";
        }
        Progress progress = redirected.get(server);
        return promoted.equals(Optional.of(server))
                ? ",promoted"
                : progress == null ? "" : ",reconf_" + progress.word();
    }

    private void enter(Step next, String event, WatchedServer subject) {
        step = next;
        stepMillis = now();
        sentinel.publish(event, subject);
    }

    private boolean isLate() {
        return now() - stepMillis > spec.failoverTimeoutMillis();
    }

    private long now() {
        return sentinel.host.clock().millis();
    }
}
