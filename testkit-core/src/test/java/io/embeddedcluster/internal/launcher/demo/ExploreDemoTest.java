package io.embeddedcluster.internal.launcher.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("explores")
@Tag("comparison")
@Isolated("the demo waits in real time, and the simulations beside it would take the processors")
class ExploreDemoTest {

    @Test
    @Timeout(300)
    void wrongShipperIsFoundAndCorrectedShipperPasses() {
        StringWriter out = new StringWriter();

        boolean isAsExpected = new ExploreDemo(Duration.ofSeconds(1), 0, new PrintWriter(out)).run();

        assertThat(isAsExpected).as("%s", out).isTrue();
        assertThat(out.toString())
                .contains(
                        "was never shipped.",
                        ". The fault had ended ",
                        "shipper-1 was killed.",
                        "Exploration of the shipper: ");
    }
}
