package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.toxiproxy.InJvmToxiproxy;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program in a different language that is a client of our servers. It first uses the cluster while all servers run. Then it names the
 * server that the test must kill, and the test answers when it has done this. At the end, the program prints {@code done} or an error.
 */
final class ForeignProgram {

    private static final Path SOURCES = Path.of("src", "test", "native");

    private ForeignProgram() {}

    /** {@return the source file with this name} */
    static String source(String name) {
        return SOURCES.resolve(name).toAbsolutePath().toString();
    }

    /** {@return whether the command exits with status 0} */
    static boolean succeeds(String... command) throws IOException, InterruptedException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            boolean ended = process.waitFor(60, TimeUnit.SECONDS);
            process.destroyForcibly();
            return ended && process.exitValue() == 0;
        } catch (IOException notThere) {
            return false;
        }
    }

    /** Runs the program with three quorum nodes. The leader dies when the program asks for it. */
    static void assertHoldsWhenTheLeaderDies(List<String> command) throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(0).quorum(3).start()) {
            assertHolds(
                    append(command, cluster.quorumConnectString()),
                    "kill the leader",
                    () -> cluster.quorumLeader().kill());
        }
    }

    /**
     * Runs the program with three brokers and the topics {@code numbers} and {@code copies}. The coordinator of the group {@code copiers}
     * dies when the program asks for it.
     */
    static void assertHoldsWhenTheCoordinatorDies(List<String> command) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .topic("numbers", 2)
                .topic("copies", 2)
                // Avoids a new coordinator on a busy machine, because not every client can handle this.
                .brokerConfig("zookeeper.session.timeout.ms", "2000")
                .start()) {
            assertHolds(
                    append(command, cluster.bootstrapServers()),
                    "kill the coordinator",
                    () -> cluster.coordinatorOf("copiers").kill());
            cluster.check();
        }
    }

    /** Runs the program with a Redis cluster. When the program asks for it, one master dies and starts again, and a split replaces its successor. */
    static void assertHoldsWhenTheMasterDies(List<String> command) throws Exception {
        try (RedisCluster cluster = RedisCluster.builder()
                .config("appendonly", "yes")
                .masters(3)
                .replicasPerMaster(1)
                .start()) {
            ClusterNode master = cluster.masterOf("cart:1");
            assertHolds(append(command, cluster.addresses()), (process, out) -> {
                awaitLine(out, "kill the master of cart:1");
                cluster.await().isFullyReplicated();
                master.kill();
                process.outputWriter().append("killed\n").flush();
                awaitLine(out, "start it again");
                master.start();
                cluster.await().isFullyReplicated();
                process.outputWriter().append("started\n").flush();
                awaitLine(out, "cut off the master of cart:1 for a while");
                replaceMasterInASplit(cluster);
                process.outputWriter().append("healed\n").flush();
            });
            cluster.check();
        }
    }

    /** Runs the program with sentinels, TLS and a user. It must write before and after the death of the master, and after a split. */
    static void assertFollowsSentinels(String engine, List<String> command) throws Exception {
        try (RedisCluster redis = RedisCluster.builder()
                .config("appendonly", "yes")
                .engine(engine)
                .singleServer()
                .replicasPerMaster(2)
                .sentinels(3)
                .tls(true)
                .user("shop", "secret")
                .start()) {
            List<String> all = new ArrayList<>(
                    append(command, redis.trustedCertificate().orElseThrow().pemPath()));
            redis.sentinels().forEach(sentinel -> all.add(sentinel.address().split(":", 2)[1]));
            assertHolds(all, (process, out) -> {
                process.outputWriter().append("coat\n").flush();
                assertThat(out.readLine()).isEqualTo("1");
                redis.await().isRecovered();
                redis.masterOf("cart").kill();
                process.outputWriter().append("hat\n").flush();
                assertThat(out.readLine()).isEqualTo("2");
                redis.restart(redis.servers());
                replaceMasterInASplit(redis);
                process.outputWriter().append("scarf\n").close();
                awaitLine(out, "3");
            });
            redis.check();
        }
    }

    /** Cuts the master of {@code cart:1} off until its replica has replaced it. */
    static void replaceMasterInASplit(RedisCluster cluster) {
        cluster.await().isFullyReplicated();
        ClusterNode master = cluster.masterOf("cart:1");
        try (Fault split = cluster.faults().isolate(master)) {
            cluster.await().masterOf("cart:1").isNot(master);
            assertThat(split.timesFired()).isPositive();
        }
        cluster.await().isFullyReplicated();
        cluster.await().isServed();
    }

    /** Runs the program with a Toxiproxy server that has no proxies yet. */
    static void assertDrivesToxiproxy(List<String> command) throws Exception {
        try (InJvmToxiproxy toxiproxy = InJvmToxiproxy.start()) {
            assertHolds(append(command, toxiproxy.url()), (process, out) -> {});
        }
    }

    private static void assertHolds(List<String> command, String request, Runnable kill) throws Exception {
        assertHolds(command, (process, out) -> {
            awaitLine(out, request);
            kill.run();
            process.outputWriter().append("killed\n").flush();
        });
    }

    private static void assertHolds(List<String> command, Interlude interlude) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader out = process.inputReader()) {
            interlude.play(process, out);
            awaitLine(out, "done");
            assertThat(process.waitFor(30, TimeUnit.SECONDS))
                    .as("the program ends")
                    .isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<String> append(List<String> command, String last) {
        return Stream.concat(command.stream(), Stream.of(last)).toList();
    }

    private static void awaitLine(BufferedReader out, String wanted) throws IOException {
        StringBuilder said = new StringBuilder();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.equals(wanted)) {
                return;
            }
            said.append(line).append('\n');
        }
        throw new AssertionError("the program ended and never said \"" + wanted + "\", but:\n" + said);
    }

    /** The work of the test while the program runs. */
    private interface Interlude {

        void play(Process process, BufferedReader out) throws IOException;
    }
}
