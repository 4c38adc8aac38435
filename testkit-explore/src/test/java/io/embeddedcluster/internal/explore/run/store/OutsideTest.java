package io.embeddedcluster.internal.explore.run.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.host.live.OwnPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No test of this class connects. */
class OutsideTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final OpenPorts WITH_DATABASE = new OpenPorts(Map.of(5432, "database"), Set.of());

    private static Optional<Kind> kind(String setting, OpenPorts earlier, InetSocketAddress server) {
        return new Outside(NamedServers.parse(setting), earlier)
                .serverAt(server)
                .map(ForeignStore::kind);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                             | 127.0.0.1 | 5432 | FORBIDDEN",
                "''                             | ::1       | 5432 | FORBIDDEN",
                "''                             | 0.0.0.0   | 5432 | FORBIDDEN",
                "''                             | 127.0.0.1 | 8089 |",
                "''                             | 192.0.2.7 | 443  | FORBIDDEN",
                "localhost:5432                 | ::1       | 5432 | SERVER",
                "[::1]:5432                     | 127.0.0.1 | 5432 | SERVER",
                "localhost:543, 192.0.2.7:5432  | 127.0.0.1 | 5432 | FORBIDDEN",
                "localhost:543, 192.0.2.7:*     | 192.0.2.7 | 443  | SERVER",
                "*                              | 192.0.2.7 | 443  | SERVER"
            })
    void serverOfAnotherMachineOrFromBeforeTheTestsNeedsItsName(String setting, String host, int port, Kind kind) {
        assertThat(kind(setting, WITH_DATABASE, new InetSocketAddress(host, port)))
                .isEqualTo(Optional.ofNullable(kind));
    }

    @Test
    void containerOfATestIsInsideOnAnyMachine() {
        InetSocketAddress container = new InetSocketAddress("192.0.2.8", 32_768);
        Runnable removal = OwnPorts.addAnyContainer(container);
        assertThat(kind("", WITH_DATABASE, container)).isEmpty();

        removal.run();

        assertThat(kind("", WITH_DATABASE, container)).contains(Kind.FORBIDDEN);
    }

    @Test
    void stubThatGetsTheRandomPortOfAnEndedServerIsInside() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            InetSocketAddress address = new InetSocketAddress(LOOPBACK, server.getLocalPort());

            assertThat(kind("", OpenPorts.now(), address)).contains(Kind.FORBIDDEN);
            assertThat(kind("", new OpenPorts(Map.of(address.getPort(), "ended"), Set.of()), address))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "5432", "localhost:0", "a:1 b:2", "postgres://me:hunter2@localhost:5432"})
    void wrongNameIsRefused(String setting) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NamedServers.parse(setting))
                .withMessageContaining("(expected: host:port")
                .withMessageNotContaining("hunter2");
    }
}
