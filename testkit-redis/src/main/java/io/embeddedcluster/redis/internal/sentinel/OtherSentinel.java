package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Map;

/** Another sentinel, with its last opinion of the master and its last vote. */
final class OtherSentinel extends Peer {

    private long askedMillis = LONG_AGO;
    private long missingMillis = LONG_AGO;
    private long helloMillis = now();
    private String leader = "?";
    private long leaderEpoch;

    OtherSentinel(Sentinel sentinel, int port) {
        super(sentinel, port, sentinel.spec().password().stream().toList());
    }

    @Override
    String kind() {
        return SentinelSeat.KIND;
    }

    @Override
    String name() {
        return runId();
    }

    @Override
    String runId() {
        return SentinelSeat.id(port);
    }

    void heard() {
        helloMillis = now();
    }

    void askIfDue() {
        if (now() - askedMillis >= spec.pingMillis()) {
            ask();
        }
    }

    /** Asks whether this sentinel also misses the master, and for its vote during a failover. */
    void ask() {
        askedMillis = now();
        int masterPort = sentinel.state.masterPort;
        link().filter(PeerLink::hasRoom)
                .ifPresent(open -> open.ask(
                        reply -> answered(masterPort, Reply.words(reply)),
                        "SENTINEL",
                        "is-master-down-by-addr",
                        spec.host(),
                        masterPort,
                        sentinel.state.currentEpoch,
                        sentinel.failover.isRunning() ? sentinel.id() : "*"));
    }

    private void answered(int masterPort, List<String> words) {
        if (words.size() == 3 && masterPort == sentinel.state.masterPort) {
            missingMillis = words.get(0).equals("1") ? now() : LONG_AGO;
            if (!words.get(1).equals("*")) {
                leader = words.get(1);
                leaderEpoch = Numbers.whole(Bytes.of(words.get(2))).orElse(0);
            }
        }
    }

    void masterSwitched() {
        missingMillis = LONG_AGO;
    }

    boolean missesMaster() {
        return now() - missingMillis <= 5 * spec.pingMillis();
    }

    boolean hasVotedFor(String id, long epoch) {
        return leader.equals(id) && leaderEpoch == epoch;
    }

    @Override
    Map<String, Object> fields() {
        Map<String, Object> fields = super.fields();
        fields.putAll(Information.fields(
                "last-hello-message", now() - helloMillis, "voted-leader", leader, "voted-leader-epoch", leaderEpoch));
        return fields;
    }
}
