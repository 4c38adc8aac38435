package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.dropin.internal.docker.DropInStrategy;
import io.embeddedcluster.internal.fault.RunningClusters;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Like Quarkus, this test loads its own copies of Testcontainers and of the testkit. */
@Tag("slow")
class OtherClassLoaderTest {

    @Test
    void containerOfACopyJoinsTheClustersOfTheClassPath() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(new File(entry).toURI().toURL());
        }
        // The shutdown hooks of Testcontainers still need this loader.
        ClassLoader copies = new URLClassLoader(
                "Augmentation Class Loader", classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        List<RunningClusters.Member> started = new CopyOnWriteArrayList<>();
        Runnable removal = RunningClusters.watch(started::add);
        Thread.currentThread().setContextClassLoader(copies);
        try {
            copies.loadClass(Copy.class.getName()).getMethod("repeatFind").invoke(null);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
            removal.run();
        }

        assertThat(started).hasSize(1);
    }

    public static final class Copy {
        private Copy() {}

        public static void repeatFind() {
            DropInStrategy.install();
            try (GenericContainer<?> redis = new GenericContainer<>("redis:7")) {
                redis.withExposedPorts(6379).start();
                DropIn.world().faults().at("INCR of key count").onCall(1).inject("lose-answer");
                try (Jedis client = new Jedis(redis.getHost(), redis.getMappedPort(6379))) {
                    assertThatThrownBy(() -> client.incr("count")).isInstanceOf(JedisConnectionException.class);
                }
                DropIn.world().await().isAtRest();
            }
        }
    }
}
