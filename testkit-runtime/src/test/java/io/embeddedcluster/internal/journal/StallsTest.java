package io.embeddedcluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallsTest {

    @Test
    void clusterTimeStandsStillDuringAStall() {
        Stalls stalls = new Stalls(1_000);
        stalls.add(100, 1_500); // from 1,100 to 1,500, the JVM stood still

        assertThat(stalls.systemNanosAt(40)).isEqualTo(1_040);
        assertThat(stalls.systemNanosAt(140)).isEqualTo(1_540);
        assertThat(stalls.clusterNanosAt(1_040)).isEqualTo(40);
        assertThat(stalls.clusterNanosAt(1_300)).isEqualTo(100);
        assertThat(stalls.clusterNanosAt(1_540)).isEqualTo(140);
    }
}
