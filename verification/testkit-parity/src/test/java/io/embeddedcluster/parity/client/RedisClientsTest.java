package io.embeddedcluster.parity.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs Redis clients in other languages on our Redis cluster. */
@Timeout(180)
class RedisClientsTest {

    /** Debian's Python, which uses Debian's packages. The path may contain a different Python first. */
    private static final String PYTHON = "/usr/bin/python3";

    /** The folder in which {@code .ci/tools} installs ioredis. */
    private static final String MODULES =
            "NODE_PATH=" + Path.of("target", "node", "node_modules").toAbsolutePath();

    @Test
    void redisPyGoesOnThroughKillRestartAndSplit() throws Exception {
        assumeRedisPy();
        ForeignProgram.assertHoldsWhenTheMasterDies(List.of(PYTHON, ForeignProgram.source("keys.py")));
    }

    @Test
    void ioredisGoesOnThroughKillRestartAndSplit() throws Exception {
        assumeIoredis();
        ForeignProgram.assertHoldsWhenTheMasterDies(List.of("env", MODULES, "node", ForeignProgram.source("keys.js")));
    }

    @Test
    void redisPyAndIoredisFollowOurSentinels() throws Exception {
        assertBothFollowSentinels("embedded");
    }

    @Test
    @Tag("comparison")
    void redisPyAndIoredisFollowRealSentinels() throws Exception {
        assertBothFollowSentinels("redis");
    }

    private static void assertBothFollowSentinels(String engine) throws Exception {
        assumeRedisPy();
        assumeIoredis();

        ForeignProgram.assertFollowsSentinels(engine, List.of(PYTHON, ForeignProgram.source("sentinel.py")));
        ForeignProgram.assertFollowsSentinels(
                engine, List.of("env", MODULES, "node", ForeignProgram.source("sentinel.js")));
    }

    private static void assumeRedisPy() throws Exception {
        assumeTrue(
                ForeignProgram.succeeds(PYTHON, "-c", "import redis.cluster"),
                "needs the Debian package python3-redis, and its " + PYTHON);
    }

    private static void assumeIoredis() throws Exception {
        assumeTrue(
                ForeignProgram.succeeds("env", MODULES, "node", "-e", "require('ioredis')"),
                "needs Node.js, and ioredis in " + MODULES);
    }

    @Test
    void redisBenchmarkRunsAfterKillRestartAndSplit() throws Exception {
        assumeTrue(ForeignProgram.succeeds("redis-benchmark", "--version"), "needs the Debian package redis-tools");
        try (RedisCluster cluster = RedisCluster.builder()
                .config("appendonly", "yes")
                .masters(3)
                .replicasPerMaster(1)
                .start()) {
            ClusterNode master = cluster.masterOf("cart:1");
            benchmark(cluster.node(1));
            master.kill();
            cluster.await().isServed();
            benchmark(cluster.masterOf("cart:1"));
            master.start();
            cluster.await().isFullyReplicated();
            benchmark(master);
            ForeignProgram.replaceMasterInASplit(cluster);
            benchmark(cluster.masterOf("cart:1"));
            cluster.check();
        }
    }

    private static void benchmark(ClusterNode node) throws Exception {
        String[] address = node.address().split(":", 2);
        Process process = new ProcessBuilder(
                        "redis-benchmark",
                        "--cluster",
                        "-h",
                        address[0],
                        "-p",
                        address[1],
                        "-n",
                        "2000",
                        "-c",
                        "10",
                        "-r",
                        "1000",
                        "--csv",
                        "-t",
                        "set,get,incr,lpush,lpop,sadd,hset,zadd,mset")
                .redirectErrorStream(true)
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.exitValue()).as(output).isZero();
        assertThat(output).contains("\"SET\"", "\"MSET (10 keys)\"").doesNotContain("rror");
    }
}
