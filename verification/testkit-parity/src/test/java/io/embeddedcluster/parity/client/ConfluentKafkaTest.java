package io.embeddedcluster.parity.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs Python's confluent-kafka client on our brokers. */
@Timeout(180)
class ConfluentKafkaTest {

    /** Debian's Python, which uses Debian's packages. The path may contain a different Python first. */
    private static final String PYTHON = "/usr/bin/python3";

    @Test
    void copiesInAGroupExactlyOnceWhileItsCoordinatorDies() throws Exception {
        assumeTrue(
                ForeignProgram.succeeds(PYTHON, "-c", "import confluent_kafka"),
                "needs the Debian package python3-confluent-kafka, and its " + PYTHON);

        ForeignProgram.assertHoldsWhenTheCoordinatorDies(List.of(PYTHON, ForeignProgram.source("copier.py")));
    }
}
