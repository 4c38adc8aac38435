package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.OtherJvm;
import io.embeddedcluster.world.junit.WorldResource;
import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The extension works without jqwik and without the clients of Kafka and ZooKeeper. Another JVM runs a test without them. */
class WithoutClientsTest {

    private static final Pattern CLIENTS = Pattern.compile("kafka-clients|zookeeper|curator|toxiproxy|jqwik");

    @Test
    @Timeout(120)
    void extensionNeedsNoClientsOnTheClasspath() throws Exception {
        String classpath = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .filter(entry -> !CLIENTS.matcher(Path.of(entry).getFileName().toString())
                        .find())
                .collect(Collectors.joining(File.pathSeparator));
        ProcessBuilder jvm = OtherJvm.command(Program.class, "-XX:TieredStopAtLevel=1");
        jvm.environment().put("CLASSPATH", classpath);
        assertThat(OtherJvm.run(jvm)).contains("ran without clients");
    }

    /** Runs in the other JVM. */
    static final class Program {

        private Program() {}

        public static void main(String... arguments) {
            assertThat(isThere("org.apache.kafka.clients.producer.KafkaProducer"))
                    .isFalse();
            assertThat(isThere("org.apache.zookeeper.ZooKeeper")).isFalse();
            assertThat(isThere("org.apache.curator.framework.CuratorFramework")).isFalse();
            assertThat(isThere("eu.rekawek.toxiproxy.ToxiproxyClient")).isFalse();
            assertThat(isThere("net.jqwik.api.Property")).isFalse();
            Runs.assertAllSucceeded(Runs.of(NoClientsTestCase.class), 1);
            System.out.println("ran without clients");
        }

        private static boolean isThere(String className) {
            try {
                Class.forName(className);
                return true;
            } catch (ClassNotFoundException e) {
                return false;
            }
        }
    }

    @EmbeddedCluster
    static class NoClientsTestCase {

        @WorldResource
        private Cluster field;

        @Test
        void works(Cluster cluster) {
            assertThat(cluster).isSameAs(field);
        }
    }
}
