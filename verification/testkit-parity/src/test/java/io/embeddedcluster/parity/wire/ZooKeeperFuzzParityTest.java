package io.embeddedcluster.parity.wire;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Our server answers random requests as ZooKeeper 3.9.6 does, frame by frame. This includes the order of names.
 *
 * <p>A failure names its seed. {@code -Dzookeeper.fuzz.seeds=17-17} runs only that seed, with the soak of this class: {@code mvn test
 * -Pall -pl verification/testkit-parity -am -Dtest=ZooKeeperFuzzParityTest -Dsurefire.failIfNoSpecifiedTests=false -Dtest.excludedGroups=
 * -Dzookeeper.fuzz.seeds=1000-2000}.
 */
@Tag("parity")
@Tag("seeds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ZooKeeperFuzzParityTest {

    private final Comparison comparison = new Comparison(new AcceptedDifferences(Map.of()));
    private ServerPair servers;

    @BeforeAll
    void start() throws Exception {
        servers = ServerPair.alone(ZooKeeperWireParityTest.SETTINGS);
    }

    @AfterAll
    void close() throws Exception {
        servers.close();
    }

    @TestFactory
    Stream<DynamicTest> randomTreesAreAlike() {
        return tests(1, 6);
    }

    @TestFactory
    @Tag("soak")
    Stream<DynamicTest> manyRandomTreesAreAlike() {
        List<Long> seeds = Stream.of(
                        System.getProperty("zookeeper.fuzz.seeds", "1000-1199").split("-", -1))
                .map(Long::valueOf)
                .toList();
        return tests(seeds.get(0), seeds.get(1));
    }

    private Stream<DynamicTest> tests(long firstSeed, long lastSeed) {
        return LongStream.rangeClosed(firstSeed, lastSeed)
                .mapToObj(RandomTree::of)
                .map(scenario -> DynamicTest.dynamicTest(scenario.name(), () -> {
                    comparison.isTheSame(servers.compare(scenario));
                    servers.cleanUp();
                }));
    }
}
