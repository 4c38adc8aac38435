package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.function.Executable;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;

/** The shared code of the tests of several images. */
final class Containers {
    private Containers() {}

    static GenericContainer<?> redis() {
        return new GenericContainer<>("redis:7").withExposedPorts(6379);
    }

    static Jedis client(GenericContainer<?> redis) {
        return new Jedis(redis.getHost(), redis.getMappedPort(6379));
    }

    static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    /** {@return the output of a line that must succeed} */
    static String shell(GenericContainer<?> container, String line) throws IOException, InterruptedException {
        ExecResult result = container.execInContainer("sh", "-c", line);
        assertThat(result.getExitCode()).as(result.toString()).isZero();
        return result.getStdout();
    }

    /** @param setting as {@code name=value} */
    static void with(String setting, Executable test) throws Throwable {
        String[] pair = setting.split("=", 2);
        System.setProperty(pair[0], pair[1]);
        try {
            test.execute();
        } finally {
            System.clearProperty(pair[0]);
        }
    }
}
