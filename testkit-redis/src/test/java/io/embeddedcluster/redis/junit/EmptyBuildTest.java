package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A build that was asked to explore must judge a case. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class EmptyBuildTest {

    private static final String FAILURE =
            "FAILED build[exploration]: The switch embeddedcluster.explore has judged no case in this build, because ";

    @TempDir
    private Path folder;

    private ChildBuild explore(Class<?> testCase) throws IOException, InterruptedException {
        addSource(testCase.getSimpleName());
        return ChildBuild.of(
                folder,
                testCase,
                "-Dembeddedcluster.explore=true",
                "-Dembeddedcluster.explore.seconds=1",
                "-D" + Explorations.WITHOUT_WORKERS);
    }

    private void addSource(String name) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("src/test/java")).resolve(name + ".java"), "@Test void test");
    }

    static class WithoutClusterTestCase {
        @Test
        void test() {
            assertThat("coat").hasSize(4);
        }
    }

    @Test
    void buildWithoutAClusterFailsUnlessFurtherTestsCanFollow() throws Exception {
        assertThat(explore(WithoutClusterTestCase.class).output())
                .contains(FAILURE + "it has seen no test use a cluster");

        addSource("ShopIT");

        assertThat(explore(WithoutClusterTestCase.class).isGreen()).isTrue();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class IdleTestCase {
        @Test
        void isIdle(RedisCluster redis) {
            assertThat(redis.nodes()).hasSize(1);
        }
    }

    static class BusyTestCase extends IdleTestCase {
        @Test
        void isBusy(RedisCluster redis) {
            Explorations.retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }

    @Test
    void testWithNothingToDisturbFailsOnlyABuildWithoutOtherTests() throws Exception {
        assertThat(explore(IdleTestCase.class).output())
                .contains(FAILURE + "no test has given it a fault to judge")
                .containsOnlyOnce("FAILED");

        ChildBuild withOtherTest = explore(BusyTestCase.class);

        assertThat(withOtherTest.isGreen()).as(withOtherTest.output()).isTrue();
    }
}
