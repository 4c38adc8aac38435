package io.embeddedcluster.parity.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs KafkaJS, which implements the protocol in JavaScript, on our brokers. */
@Timeout(180)
class KafkaJsTest {

    /** The folder in which {@code .ci/tools} installs it. */
    private static final String MODULES =
            "NODE_PATH=" + Path.of("target", "node", "node_modules").toAbsolutePath();

    @Test
    void copiesInAGroupExactlyOnceAndReadsAfterTheCoordinatorDied() throws Exception {
        assumeTrue(
                ForeignProgram.succeeds("env", MODULES, "node", "-e", "require('kafkajs')"),
                "needs Node.js, and kafkajs in " + MODULES);

        ForeignProgram.assertHoldsWhenTheCoordinatorDies(
                List.of("env", MODULES, "node", ForeignProgram.source("copier.js")));
    }
}
