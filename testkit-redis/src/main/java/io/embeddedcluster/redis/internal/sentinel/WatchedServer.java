package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server as one sentinel sees it. All that the sentinel knows comes from the last {@code INFO}, which can be old. */
final class WatchedServer extends Peer {

    private @Nullable PeerLink subscription;
    private Map<String, String> info = Map.of();
    private long askedMillis = LONG_AGO;
    private long informedMillis = LONG_AGO;

    /** Since when the server reports its present role and its present master. */
    private long roleMillis;

    WatchedServer(Sentinel sentinel, int port) {
        super(sentinel, port, sentinel.seat.login());
    }

    private boolean isChosenMaster() {
        return port == sentinel.state.masterPort;
    }

    @Override
    String kind() {
        return isChosenMaster() ? "master" : "slave";
    }

    @Override
    String name() {
        return isChosenMaster() ? spec.masterName() : spec.host() + ":" + port;
    }

    @Override
    String runId() {
        return info.getOrDefault("run_id", "");
    }

    @Override
    void talk() {
        super.talk();
        if (mustConnect(subscription, subscription != null && subscription.silenceMillis() > 3 * spec.helloMillis())) {
            subscription = connect(
                    "pubsub", message -> Reply.words(message).stream().skip(2).forEach(sentinel::hear));
            subscription.send("SUBSCRIBE", Hello.CHANNEL);
        }
        boolean isUrgent = !isChosenMaster()
                && (sentinel.isMasterAgreedDown() || sentinel.failover.isRunning() || !hasMasterLink());
        if (now() - askedMillis >= (isUrgent ? spec.infoMillis() / 10 : spec.infoMillis())) {
            link().filter(PeerLink::hasRoom).ifPresent(open -> {
                askedMillis = now();
                open.ask(this::informed, "INFO", "server", "replication");
            });
        }
    }

    private void informed(Reply reply) {
        if (reply instanceof Reply.Bulk text) {
            Map<String, String> next = Information.read(text.bytes().text());
            if (info.isEmpty() || !Objects.equals(next.get("master_port"), info.get("master_port"))) {
                roleMillis = now();
            }
            publishChanges(next);
            info = next;
            informedMillis = now();
            if (!sentinel.isTilted()) {
                sentinel.failover.informed(this);
                correct();
            }
        }
    }

    private void publishChanges(Map<String, String> next) {
        if (!runId().isEmpty() && !runId().equals(next.get("run_id"))) {
            sentinel.publish("+reboot", this);
        }
        String role = next.getOrDefault("role", reportedRole());
        if (!role.equals(reportedRole())) {
            sentinel.publish(
                    role.equals(kind()) ? "+role-change" : "-role-change", this, " new reported role is " + role);
        }
    }

    private String reportedRole() {
        return info.getOrDefault("role", kind());
    }

    /** Makes a server follow the master. First the sentinel waits, because its own configuration can be out of date. */
    private void correct() {
        WatchedServer master = sentinel.master();
        // Reference redis#clients-under-faults: If sentinels have replaced a master that was cut off, the old master
        // accepts writes until about a second after the network has healed.
        long patienceMillis = reportsMaster() ? 4 * spec.helloMillis() : spec.failoverTimeoutMillis();
        if (!isChosenMaster()
                && !sentinel.failover.isRunning()
                && sentinel.seat.rules().strays(reportsMaster(), follows(master))
                && master.isSaneMaster()
                && !isDown()
                && Math.min(steadyMillis(), now() - roleMillis) > patienceMillis
                && follow(master)) {
            sentinel.publish(reportsMaster() ? "+convert-to-slave" : "+fix-slave-config", this);
        }
    }

    private boolean isSaneMaster() {
        return reportsMaster() && !isDown() && now() - informedMillis < 2 * spec.infoMillis();
    }

    @Override
    boolean seemsDown() {
        return super.seemsDown()
                || (isChosenMaster()
                        && info.containsKey("master_port")
                        && now() - roleMillis > spec.downAfterMillis() + 2 * spec.infoMillis());
    }

    /** The sentinel has another master now, so it forgets all about this server. Clients get {@code +sdown} again for a dead server. */
    void masterSwitched() {
        forgetSilence();
        info = Map.of();
        informedMillis = LONG_AGO;
        roleMillis = now();
        askedMillis = LONG_AGO;
    }

    boolean reportsMaster() {
        return "master".equals(info.get("role"));
    }

    boolean follows(WatchedServer master) {
        return number("master_port", 0) == master.port;
    }

    boolean hasMasterLink() {
        return "up".equals(info.get("master_link_status"));
    }

    long priority() {
        return number("slave_priority", 100);
    }

    long offset() {
        return number("slave_repl_offset", 0);
    }

    private long linkDownMillis() {
        return number("master_link_down_since_seconds", 0) * 1_000;
    }

    private long number(String field, long otherwise) {
        return Numbers.whole(Bytes.of(info.getOrDefault(field, ""))).orElse(otherwise);
    }

    /** {@return whether the server answers, and had not lost its master long before the sentinel did} */
    boolean canReplace(WatchedServer master) {
        return !isDown()
                && link().isPresent()
                && priority() != 0
                && sinceAnswerMillis() <= 5 * spec.pingMillis()
                && now() - informedMillis <= (master.isDown() ? 5 * spec.pingMillis() : 3 * spec.infoMillis())
                && linkDownMillis() <= 10L * spec.downAfterMillis() + (master.isDown() ? master.steadyMillis() : 0);
    }

    /** {@return whether the order has left} */
    boolean lead() {
        return reconfigure("NO", "ONE");
    }

    /** {@return whether the order has left} */
    boolean follow(WatchedServer master) {
        return reconfigure(spec.host(), master.port);
    }

    /** The clients of the server lose their connections, so that they ask a sentinel for the master again. */
    private boolean reconfigure(Object host, Object masterPort) {
        link().ifPresent(open -> {
            open.send("MULTI");
            open.send(spec.renamed().nameOf("SLAVEOF"), host, masterPort);
            open.send(spec.renamed().nameOf("CONFIG"), "REWRITE");
            // Reference redis#clients-under-faults: When sentinels change a server's role (master or replica), this
            // server closes the connections of its clients.
            open.send("CLIENT", "KILL", "TYPE", "normal");
            open.send("CLIENT", "KILL", "TYPE", "pubsub");
            open.send("EXEC");
        });
        return link().isPresent();
    }

    @Override
    String flags() {
        String own = super.flags();
        return (sentinel.isMasterAgreedDown() ? own.replace("master", "o_down,master") : own)
                + sentinel.failover.flagOf(this);
    }

    @Override
    Map<String, Object> fields() {
        Map<String, Object> fields = super.fields();
        fields.putAll(Information.fields(
                "info-refresh",
                info.isEmpty() ? 0 : now() - informedMillis,
                "role-reported",
                reportedRole(),
                "role-reported-time",
                now() - roleMillis));
        fields.putAll(
                isChosenMaster()
                        ? Information.fields(
                                "config-epoch",
                                sentinel.state.configEpoch,
                                "num-slaves",
                                sentinel.replicas().size(),
                                "num-other-sentinels",
                                sentinel.others.size(),
                                "quorum",
                                spec.quorum(),
                                "failover-timeout",
                                spec.failoverTimeoutMillis(),
                                "parallel-syncs",
                                spec.parallelSyncCount())
                        : Information.fields(
                                "master-link-down-time",
                                linkDownMillis(),
                                "master-link-status",
                                hasMasterLink() ? "ok" : "err",
                                "master-host",
                                info.getOrDefault("master_host", "?"),
                                "master-port",
                                number("master_port", 0),
                                "slave-priority",
                                priority(),
                                "slave-repl-offset",
                                offset(),
                                "replica-announced",
                                1));
        return fields;
    }
}
