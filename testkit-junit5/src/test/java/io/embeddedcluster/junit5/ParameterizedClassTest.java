package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** From version 5.13 on, JUnit can run a class once for each argument. All runs of the class use one cluster. */
@Tag("versions")
class ParameterizedClassTest {

    private static final Set<Cluster> SEEN = new CopyOnWriteArraySet<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    @org.junit.jupiter.params.ParameterizedTest
    @ValueSource(
            classes = {
                AnnotatedTestCase.class,
                ExtensionTestCase.class,
                ExtensionOfInstanceForAllTestCase.class,
                SharedTestCase.class
            })
    void allArgumentsHaveTheClusterOfTheirClass(Class<?> testCase) {
        Runs.assertAllSucceeded(Runs.of(testCase), 2 * 2);
        assertThat(SEEN).hasSize(1);
    }

    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    abstract static class EveryPlaceTestCase {

        @WorldResource
        static Cluster ofClass;

        @WorldResource
        Cluster ofInstance;

        @Parameter
        int number;

        @BeforeAll
        static void beforeAll(Cluster cluster) {
            SEEN.add(cluster);
            SEEN.add(ofClass);
        }

        @Test
        void isInjected(Cluster cluster) {
            assertThat(number).isPositive();
            SEEN.add(cluster);
            SEEN.add(ofInstance);
        }

        @Nested
        class Inner {

            @Test
            void usesIt(Cluster cluster) {
                SEEN.add(cluster);
            }
        }
    }

    @EmbeddedCluster
    static class AnnotatedTestCase extends EveryPlaceTestCase {}

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class SharedTestCase extends EveryPlaceTestCase {}

    static class ExtensionTestCase extends EveryPlaceTestCase {

        @RegisterExtension
        static final ClusterExtension CLUSTER = new ClusterExtension(Cluster.builder());
    }

    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    @TestInstance(Lifecycle.PER_CLASS)
    static class ExtensionOfInstanceForAllTestCase {

        @RegisterExtension
        final ClusterExtension extension = new ClusterExtension(Cluster.builder());

        @Parameter
        int number;

        @BeforeAll
        void beforeAll(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        void isInjected(Cluster cluster) {
            SEEN.add(cluster);
        }

        @Test
        void isInjectedAgain(Cluster cluster) {
            SEEN.add(cluster);
        }
    }

    @Test
    void eachTestHasItsOwnIfThatIsTheLifetime() {
        Runs.assertAllSucceeded(Runs.of(PerMethodTestCase.class), 2);
        assertThat(SEEN).hasSize(2);
    }

    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    record PerMethodTestCase(int number) {

        @Test
        void isInjected(Cluster cluster) {
            assertThat(number).isPositive();
            SEEN.add(cluster);
        }
    }
}
