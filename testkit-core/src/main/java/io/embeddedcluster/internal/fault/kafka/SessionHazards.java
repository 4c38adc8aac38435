package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.kafka.Ensemble;
import io.embeddedcluster.internal.hazard.Hazard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The hazards for the sessions of ZooKeeper clients. */
record SessionHazards(Ensemble ensemble, boolean hasBrokers) {

    private static final Duration EXPIRY_LIMIT = Duration.ofSeconds(5);

    List<Hazard> all() {
        String expired = "the session expired";
        List<Hazard> all = new ArrayList<>(List.of(
                Hazard.after("expire-session-after", 3, expired, KafkaProduction.ZNODE_WRITES::contains)
                        .decides(new Verdict.Drop())
                        .does(scene -> expire(ensemble, scene.request().session())),
                Hazard.before(
                                "expire-session-before",
                                4,
                                expired,
                                Stream.concat(
                                                KafkaProduction.ZNODE_WRITES.stream(),
                                                KafkaProduction.ZNODE_READS.stream())
                                        .toList()::contains)
                        .decides(new Verdict.Drop())
                        .does(scene -> expire(ensemble, scene.request().session()))));
        if (!hasBrokers) {
            all.add(Hazard.before(
                            "expire-sessions",
                            3,
                            "the sessions with ephemeral znodes expired",
                            Hazard.anyOf(Hazard.EFFECT))
                    .does(scene -> {
                        ensemble.sessions().stream()
                                .filter(session -> !session.ephemerals().isEmpty())
                                .forEach(session -> expire(ensemble, session.id()));
                        scene.awaitTakeover();
                    }));
        }
        return all;
    }

    /** Ends a session, and returns whether it is over. Another fault may just replace the leader, so this method waits for some seconds. */
    static boolean expire(Ensemble ensemble, long session) {
        return Polling.await("the session is over", EXPIRY_LIMIT, () -> ensemble.expire(session));
    }
}
