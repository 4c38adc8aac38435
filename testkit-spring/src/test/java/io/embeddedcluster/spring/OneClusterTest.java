package io.embeddedcluster.spring;

import static io.embeddedcluster.spring.SpringTest.failuresOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.ClusterExtension;
import io.embeddedcluster.junit5.ClusterTemplate;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.junit.WorldResource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.ClassMode;
import org.springframework.test.annotation.DirtiesContext.MethodMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** A test and its application use the same cluster, or an exception says why they cannot. */
@Isolated("its test cases close contexts in Spring's cache, which all classes of a JVM share")
@Tag("versions")
class OneClusterTest {

    private static final Set<Cluster> SEEN = new CopyOnWriteArraySet<>();

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                ExtensionInStaticFieldTestCase.class,
                ExtensionOfGeneralTypeTestCase.class,
                ExtensionInFieldTestCase.class,
                ExtensionOnFieldTestCase.class
            })
    void springsExtensionMayBeInAField(Class<?> testCase) {
        assertThat(failuresOf(testCase)).isEmpty();
        assertThat(SEEN).hasSize(1);
    }

    @ContextConfiguration(classes = Object.class)
    @EmbeddedCluster
    abstract static class FieldTestCase {

        @WorldResource
        private Cluster field;

        @Test
        void hasTheClusterOfTheApplication(Cluster cluster, ApplicationContext application) {
            SEEN.add(cluster);
            SEEN.add(field);
            SEEN.add(application.getBean(Cluster.class));
        }
    }

    static class ExtensionInStaticFieldTestCase extends FieldTestCase {

        @RegisterExtension
        static final SpringExtension SPRING = new SpringExtension();

        @Nested
        class Inner {

            @Test
            void hasItToo(Cluster cluster) {
                SEEN.add(cluster);
            }
        }
    }

    static class ExtensionOfGeneralTypeTestCase extends FieldTestCase {

        @RegisterExtension
        static final Extension SPRING = new SpringExtension();
    }

    static class ExtensionInFieldTestCase extends FieldTestCase {

        @RegisterExtension
        final SpringExtension spring = new SpringExtension();
    }

    static class ExtensionOnFieldTestCase extends FieldTestCase {

        @ExtendWith(SpringExtension.class)
        static Object any = "any";
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                NewBeforeEachTestCase.class,
                SpringLastTestCase.class,
                NewAfterEachTestCase.class,
                NewBeforeMethodTestCase.class,
                OneInstanceTestCase.class
            })
    void fieldsFollowTheApplicationToItsNextCluster(Class<?> testCase) {
        assertThat(failuresOf(testCase)).isEmpty();
        assertThat(SEEN).hasSize(2);
    }

    abstract static class FieldsTestCase {

        @WorldResource
        private static Cluster ofClass;

        @WorldResource
        private Cluster ofInstance;

        @BeforeEach
        void isTheCluster(Cluster cluster) {
            assertThat(ofInstance).isSameAs(cluster).isSameAs(ofClass);
        }

        @RepeatedTest(2)
        @DirtiesContext(methodMode = MethodMode.BEFORE_METHOD)
        void runs(Cluster cluster, ApplicationContext application) {
            SEEN.add(cluster);
            assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
            assertThat(ofInstance).isSameAs(cluster).isSameAs(ofClass).isSameAs(application.getBean(Cluster.class));
            assertThat(cluster.faults().active()).isEmpty();
            cluster.faults().lag(cluster.quorumNode(1), Duration.ofMillis(1)).mayNotFire();
        }
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    static class NewBeforeMethodTestCase extends FieldsTestCase {}

    @EmbeddedCluster
    @SpringJUnitConfig(Object.class)
    static class SpringLastTestCase extends FieldsTestCase {}

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    @DirtiesContext(classMode = ClassMode.BEFORE_EACH_TEST_METHOD)
    static class NewBeforeEachTestCase extends FieldsTestCase {

        @Override
        @RepeatedTest(2)
        void runs(Cluster cluster, ApplicationContext application) {
            super.runs(cluster, application);
        }
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    @DirtiesContext(classMode = ClassMode.AFTER_EACH_TEST_METHOD)
    static class NewAfterEachTestCase extends FieldsTestCase {

        @Override
        @RepeatedTest(2)
        void runs(Cluster cluster, ApplicationContext application) {
            super.runs(cluster, application);
        }
    }

    @TestInstance(Lifecycle.PER_CLASS)
    static class OneInstanceTestCase extends NewAfterEachTestCase {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                TemplateTestCase.class,
                TemplateAloneTestCase.class,
                ClusterExtensionTestCase.class,
                ClusterExtensionOfInstanceTestCase.class,
                ConstructorTestCase.class
            })
    void clusterThatIsNotTheApplicationsIsRefused(Class<?> testCase) {
        assertThat(failuresOf(testCase))
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOf(ExtensionConfigurationException.class)
                        .hasMessageContainingAll(testCase.getName(), "Spring", "(expected: "));
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    static class TemplateTestCase {

        @ClusterTemplate({@EmbeddedCluster, @EmbeddedCluster(brokers = 3)})
        void neverRuns(Cluster cluster) {}
    }

    @SpringJUnitConfig(Object.class)
    static class TemplateAloneTestCase {

        @ClusterTemplate(@EmbeddedCluster)
        void neverRuns(Cluster cluster) {}
    }

    @SpringJUnitConfig(Object.class)
    static class ClusterExtensionTestCase {

        @RegisterExtension
        static final ClusterExtension CLUSTER = new ClusterExtension(Cluster.builder());

        @Test
        void neverRuns(Cluster cluster) {}
    }

    @SpringJUnitConfig(Object.class)
    static class ClusterExtensionOfInstanceTestCase {

        @RegisterExtension
        final ClusterExtension cluster = new ClusterExtension(Cluster.builder());

        @Test
        void neverRuns() {}
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster
    @DirtiesContext(classMode = ClassMode.BEFORE_EACH_TEST_METHOD)
    static class ConstructorTestCase {

        ConstructorTestCase(Cluster cluster) {
            assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        }

        @Test
        void neverRuns() {}
    }

    @Test
    void clusterStaysAsItIsWhenAChildOfTheContextEnds() {
        assertThat(failuresOf(ChildContextTestCase.class)).isEmpty();
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedCluster(brokers = 2)
    static class ChildContextTestCase {

        private static Fault ofTheClass;

        @BeforeAll
        static void beforeAll(Cluster cluster) {
            ofTheClass = cluster.faults()
                    .lag(cluster.broker(1), Duration.ofMillis(1))
                    .mayNotFire();
        }

        @Test
        void closesAChild(Cluster cluster, ApplicationContext application) {
            cluster.broker(2).kill();
            try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
                child.setParent(application);
                child.refresh();
            }
            assertThat(cluster.broker(2).isRunning()).isFalse();
            assertThat(cluster.faults().active()).containsExactly(ofTheClass);
        }
    }
}
