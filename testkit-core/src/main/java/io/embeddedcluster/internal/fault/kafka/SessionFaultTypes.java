package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import io.embeddedcluster.internal.fault.ChaosTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The faults of explorations and schedules for the sessions of ZooKeeper clients. */
record SessionFaultTypes(Ensemble ensemble, boolean hasBrokers) {

    private static final Duration EXPIRY_LIMIT = Duration.ofSeconds(5);

    /** A client learns of an expiry when it connects again, which it does within two seconds. */
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(3);

    List<FaultType> all() {
        String expired = "the session expired";
        // Reference zookeeper#faults-by-name: a read or a write of a znode | `expire-session-before` | the client's
        // session expires just before the server handles the request
        // Reference zookeeper#faults-by-name: a write of a znode | `expire-session-after` | the client's session
        // expires just after the server has handled the request
        List<FaultType> all = new ArrayList<>(List.of(
                FaultType.after("expire-session-after", 3, expired, KafkaTraffic.ZNODE_WRITES::contains)
                        .decides(new Verdict.Drop())
                        .does(context -> expire(ensemble, context.request().session()))
                        .scheduledAs(
                                ApplicationFault.EXPIRE_SESSION, "a ZooKeeper client with a session", this::expireOne),
                FaultType.before(
                                "expire-session-before",
                                4,
                                expired,
                                api -> KafkaTraffic.ZNODE_WRITES.contains(api)
                                        || KafkaTraffic.ZNODE_READS.contains(api))
                        .onlyAt(request -> request.session() != 0)
                        .with(FaultType.Trait.NEEDS_NO_REQUEST)
                        .decides(new Verdict.Drop())
                        .does(context -> expire(ensemble, context.request().session()))));
        // Reference zookeeper#faults-by-name: your application's HTTP call, its write to another system, or its [report
        // of work](../checks.md#effects) to the testkit | `expire-sessions` | all ZooKeeper sessions with ephemeral
        // znodes expire, so your application loses its lock or its leadership in the middle of its work. The testkit
        // delays the request or report for up to 3 s, so that the clients can learn of the expiry. The delay then
        // continues until another client has taken over and done some work. The fault exists only in a cluster without
        // Kafka brokers
        if (!hasBrokers) {
            all.add(FaultType.before("expire-sessions", 3, "the sessions with ephemeral znodes expired", any -> true)
                    .with(FaultType.Trait.AT_OTHER_SYSTEMS)
                    .does(context -> {
                        List<SessionState> sessions = ensemble.sessions();
                        List<Long> owners = sessions.stream()
                                .filter(session -> !session.ephemerals().isEmpty())
                                .map(session -> session.id())
                                .toList();
                        context.reportTarget(!owners.isEmpty());
                        owners.forEach(session -> expire(ensemble, session));
                        context.await(RETURN_LIMIT, () -> ensemble.sessions().size() >= sessions.size());
                        context.awaitTakeover();
                    }));
        }
        return all;
    }

    private Optional<Begun> expireOne(RandomGenerator random) {
        List<Long> ofClients = ensemble.sessions().stream()
                .map(SessionState::id)
                .filter(id -> ensemble.client(id)
                        .filter(client -> client.peer().startsWith(LinkName.CLIENT))
                        .isPresent())
                .toList();
        return ChaosTarget.oneOf(ofClients, random)
                .filter(id -> expire(ensemble, id))
                .map(id -> Begun.once("session 0x" + Long.toHexString(id)));
    }

    /** Ends a session, and returns whether it is over. Another fault may just replace the leader, so this method waits for some seconds. */
    static boolean expire(Ensemble ensemble, long session) {
        return Polling.await("the session is over", EXPIRY_LIMIT, () -> ensemble.expire(session));
    }
}
