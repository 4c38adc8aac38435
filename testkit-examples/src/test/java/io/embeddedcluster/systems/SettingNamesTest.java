package io.embeddedcluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.zeromq.ZeroMq;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.boot.test.context.SpringBootTest;

/** The runtime knows each setting, and no system ignores a misspelled setting. */
@Isolated("it sets system properties")
class SettingNamesTest {

    private static final String REFUSAL = " is not a parameter (expected: one of ";

    @Test
    void runtimeKnowsAllSettingsThatTheSystemsRead() {
        Set<String> read = new TreeSet<>(Set.of(HostedApplication.FAULT_AT_START));
        Stream.of(
                        EmbeddedCluster.class,
                        EmbeddedRedis.class,
                        EmbeddedRabbit.class,
                        EmbeddedJms.class,
                        EmbeddedRocketMq.class,
                        EmbeddedZeroMq.class)
                .forEach(annotation ->
                        read.addAll(ClusterSystem.of(annotation).parameters().names()));

        assertThat(read).containsExactlyInAnyOrderElementsOf(SettingNames.ALL);
    }

    /** {@return the lines of the standard error stream that have the name} */
    private static List<String> withProperty(String name, Runnable test) {
        PrintStream console = System.err;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setErr(new PrintStream(output, true, UTF_8));
        System.setProperty(name, "true");
        try {
            test.run();
        } finally {
            System.clearProperty(name);
            System.setErr(console);
        }
        return output.toString(UTF_8)
                .lines()
                .filter(line -> line.contains(" no setting "))
                .toList();
    }

    private static List<String> failuresOf(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow()
                        .toString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "embeddedcluster.explor, embeddedcluster.explore",
        "embededcluster.explore, embeddedcluster.explore",
        "embeddedclutser.explore.seconds, embeddedcluster.explore.seconds",
        "mbeddedredis.seed, embeddedredis.seed",
        "embeddedrabbitmq.engine, embeddedrabbit.engine"
    })
    void eachAnnotationAndEachBuilderRefusesATypo(String typo, String setting) {
        String sentence = typo + REFUSAL + setting + ", ";
        List<ThrowingCallable> builders = List.of(
                () -> Cluster.builder().start(),
                () -> RedisCluster.builder().start(),
                () -> RabbitCluster.builder().start(),
                () -> JmsCluster.builder().start(),
                () -> RocketMqCluster.builder().start(),
                () -> ZeroMq.start("feed", "", 0, 0));

        withProperty(typo, () -> {
            for (Class<?> testCase :
                    List.of(KafkaTestCase.class, RedisTestCase.class, RabbitTestCase.class, SpringTestCase.class)) {
                assertThat(failuresOf(testCase)).singleElement().asString().contains(sentence);
            }
            builders.forEach(builder ->
                    assertThatIllegalArgumentException().isThrownBy(builder).withMessageStartingWith(sentence));
        });
    }

    @Test
    void typoInTheFileIsRefused(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("junit-platform.properties"), "embededcluster.explore=true");
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            thread.setContextClassLoader(loader);

            assertThatIllegalArgumentException()
                    .isThrownBy(RedisCluster.builder()::start)
                    .withMessageStartingWith("embededcluster.explore" + REFUSAL);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embeddedcluster.exploration", "embeddedrabbit.port", "embedded.rabbit.server"})
    void nameThatMayBeTheUsersGetsOneLine(String name) {
        assertThat(withProperty(
                        name, () -> assertThat(failuresOf(RedisTestCase.class)).isEmpty()))
                .singleElement()
                .asString()
                .contains(name + " (most similar: embedded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "embedded.cluster.size",
                "embedded.kafka.enabled",
                "embedded.redis.enabled",
                "embeddedkafka.brokers",
                "embeddedjms.seed"
            })
    void nameOfAnotherLibraryOrSystemGetsNoWord(String name) {
        assertThat(withProperty(
                        name, () -> assertThat(failuresOf(RedisTestCase.class)).isEmpty()))
                .isEmpty();
    }

    @Test
    void parameterOfABuildToolGetsOneLine() {
        Runnable build = () -> LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(PlainTestCase.class))
                        .configurationParameter("embeddedcluster.eplore", "true")
                        .build());

        assertThat(withProperty("unrelated", build))
                .singleElement()
                .asString()
                .endsWith("embeddedcluster.eplore (most similar: embeddedcluster.explore)");
    }

    static class PlainTestCase {
        @Test
        void test() {}
    }

    @EmbeddedCluster
    static class KafkaTestCase extends PlainTestCase {}

    @EmbeddedRedis(cluster = false)
    static class RedisTestCase extends PlainTestCase {}

    @EmbeddedRabbit(nodes = 1)
    static class RabbitTestCase extends PlainTestCase {}

    @SpringBootTest(classes = Object.class)
    @EmbeddedRedis(cluster = false)
    static class SpringTestCase extends PlainTestCase {}
}
