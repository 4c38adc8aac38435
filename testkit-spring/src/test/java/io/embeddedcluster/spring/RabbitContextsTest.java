package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.system.RabbitConnection;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Application contexts share an equal RabbitMQ cluster. The testkit refuses a context that would not use its cluster. */
@Tag("versions")
class RabbitContextsTest {

    private static final Set<RabbitCluster> SEEN = new CopyOnWriteArraySet<>();

    static List<String> failuresOf(Class<?>... testCases) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(Stream.of(testCases).map(each -> selectClass(each)).toArray(DiscoverySelector[]::new))
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .map(failure ->
                        NestedExceptionUtils.getMostSpecificCause(failure).getMessage())
                .toList();
    }

    @Test
    void classesWithEqualAnnotationsShareAClusterAndFindItsNodesRunning() {
        assertThat(failuresOf(KillerTestCase.class, EqualTestCase.class)).isEmpty();
        assertThat(SEEN).hasSize(1);

        assertThat(failuresOf(LargerTestCase.class)).isEmpty();
        assertThat(SEEN).hasSize(2);
    }

    @SpringJUnitConfig(Object.class)
    @EmbeddedRabbit(nodes = 1)
    static class KillerTestCase {

        @Test
        void killsANode(RabbitCluster rabbit) {
            SEEN.add(rabbit);
            assertThat(rabbit.nodes()).allMatch(ClusterNode::isRunning);
            rabbit.node(1).kill();
        }
    }

    @EmbeddedRabbit(nodes = 1)
    static class EqualTestCase extends KillerTestCase {}

    @EmbeddedRabbit(nodes = 2)
    static class LargerTestCase extends KillerTestCase {}

    @Test
    void connectionDetailsOfAnotherServerAreRefused() {
        assertThat(failuresOf(OtherServerTestCase.class))
                .singleElement()
                .asString()
                .startsWith(
                        "@EmbeddedRabbit: the bean production has the address rabbit.invalid:5672 (expected: some of [127.0.0.1:");
    }

    /** The context has no client, so nothing connects to the address. */
    @SpringJUnitConfig(classes = Object.class, initializers = OtherServerTestCase.OwnDetails.class)
    @EmbeddedRabbit(nodes = 1)
    static class OtherServerTestCase {

        /** The type of the bean differs between the versions of Spring Boot. */
        static class OwnDetails implements ApplicationContextInitializer<GenericApplicationContext> {
            public record Address(String host, int port) {}

            @Override
            public void initialize(GenericApplicationContext context) {
                Object details = MethodHandleProxies.asInterfaceInstance(
                        RabbitConnection.detailsType().orElseThrow(),
                        MethodHandles.constant(List.class, List.of(new Address("rabbit.invalid", 5672))));
                context.registerBean("production", Object.class, () -> details);
            }
        }

        @Test
        void doesNotRun() {
            throw new AssertionError("the context has started");
        }
    }

    @Test
    @Timeout(120)
    void applicationWithOnlyAClientOfAmqpOnePointZeroLearnsTheRightStarter() throws Exception {
        assumeTrue(
                ClusterBeans.firstType("org.springframework.amqp.client.AmqpClient")
                        .isPresent(),
                "needs the profile spring-boot-4");

        ReducedJvm.requirePasses(
                OnePointZeroTestCase.class,
                entry -> entry.getFileName().toString().matches("(spring-boot-rabbitmq|spring-rabbit|amqp-client)-.*"));
    }

    static class OnePointZeroTestCase {

        @Test
        void isRefused() {
            assertThat(failuresOf(KillerTestCase.class))
                    .singleElement()
                    .asString()
                    .contains("speaks AMQP 1.0", "spring-boot-starter-rabbitmq");
        }
    }
}
