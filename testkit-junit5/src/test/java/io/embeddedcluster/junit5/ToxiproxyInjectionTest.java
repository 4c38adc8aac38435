package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.kafka.Faults;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Injects clients of Toxiproxy. All clients of one test use the same server. */
@EmbeddedCluster
class ToxiproxyInjectionTest {

    @BeforeAll
    static void makeProxy(ToxiproxyClient toxiproxy) throws IOException {
        toxiproxy.createProxy("database", "127.0.0.1:0", "localhost:1");
    }

    @BeforeEach
    void slowDown(ToxiproxyClient toxiproxy) throws IOException {
        toxiproxy.getProxy("client-to-broker-1").toxics().latency("slow", ToxicDirection.UPSTREAM, 10);
    }

    @Test
    void proxiesOfTheClassAndToxicsOfTheTestAreThere(ToxiproxyClient toxiproxy, Faults faults) throws IOException {
        assertThat(toxiproxy.getProxies()).hasSize(1 + 4);
        assertThat(faults.active())
                .extracting(Fault::description)
                .containsExactly("latency of 10 ms on [client->broker-1]");
    }

    @Test
    void toxicsOfOtherTestsAreNotInForce(Faults faults) {
        assertThat(faults.active()).hasSize(1);
    }

    @AfterAll
    static void nothingIsInForce(Faults faults) {
        assertThat(faults.active()).isEmpty();
    }
}
