package io.embeddedcluster.internal.explore.run.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenPortsTest {

    /** Each sample has a listener, a connection and a UDP socket: of Windows in German, of Windows with IPv6, and of macOS. */
    @ParameterizedTest
    @ValueSource(strings = {"""
                Aktive Verbindungen\r
                  TCP    0.0.0.0:%d     0.0.0.0:0      ABHÖREN       1044\r
                  TCP    127.0.0.1:%d   127.0.0.1:80   HERGESTELLT   77\r
                  UDP    0.0.0.0:%d     *:*                          9\r
                """, """
                  TCP    [::]:%d           [::]:0     LISTENING     4
                  TCP    [fe80::1%%4]:%d   [::1]:10   ESTABLISHED   7
                  UDP    [::]:%d           *:*                      9
                """, """
                Socket           Flowhash Proto Recv-Q Send-Q Local Address Foreign Address (state)
                9e2f1c0a7b3d5e61        0 tcp46      0      0 *.%d          *.*             LISTEN
                9e2f1c0a7b3d5e62 8a3f21c0 tcp4       0     31 127.0.0.1.%d  127.0.0.1.443   ESTABLISHED
                9e2f1c0a7b3d5e63        0 udp4       0      0 *.%d          *.*
                """})
    void netstatShowsListenersAndConnections(String sample) {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            int[] ports = random.ints(3, 1, 1 << random.nextInt(2, 17)).toArray();

            OpenPorts open = OpenPorts.ofNetstat(String.format(Locale.ROOT, sample, ports[0], ports[1], ports[2]));

            assertThat(open.listeners()).containsOnlyKeys(ports[0]);
            assertThat(open.connected()).containsExactly(ports[1]);
        }
    }
}
