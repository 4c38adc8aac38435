package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.ClusterNode;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests parameters whose types our extension could fill, but which other extensions fill. */
@Tag("versions")
class ForeignParametersTest {

    @Retention(RetentionPolicy.RUNTIME)
    @interface Mock {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface Nullable {}

    /** An extension like Mockito's. */
    static class Mocks implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(Mock.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return Proxy.newProxyInstance(
                    ForeignParametersTest.class.getClassLoader(),
                    new Class<?>[] {parameter.getParameter().getType()},
                    (proxy, method, arguments) -> "mocked");
        }
    }

    @Test
    void parameterWithTheAnnotationOfAnotherExtensionIsNotOurs() {
        Runs.assertAllSucceeded(Runs.of(MocksTestCase.class), 1);
    }

    @EmbeddedCluster
    @ExtendWith(Mocks.class)
    static class MocksTestCase {

        private final Admin ofConstructor;

        MocksTestCase(@Mock Admin admin) {
            ofConstructor = admin;
        }

        @Test
        void areGiven(
                @Mock Admin mocked,
                Admin real,
                @Nullable @ClientConfig("client.id=a") Admin configured,
                @Nullable Cluster cluster) {
            assertThat(ofConstructor).hasToString("mocked");
            assertThat(mocked).hasToString("mocked");
            assertThat(real.toString()).contains("KafkaAdminClient");
            assertThat(configured.toString()).contains("KafkaAdminClient");
            assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        }
    }

    @Test
    void argumentOfAParameterizedTestIsNotOurs() {
        Runs.assertAllSucceeded(Runs.of(ArgumentsTestCase.class), 2 + 1 + 1);
    }

    @EmbeddedCluster
    static class ArgumentsTestCase {

        static Stream<Producer<?, ?>> producers() {
            return Stream.of(new MockProducer<>(), new MockProducer<>());
        }

        static Stream<Arguments> namedProducers() {
            return Stream.of(Arguments.of("a name", new MockProducer<>(), "unused"));
        }

        @ParameterizedTest
        @MethodSource("producers")
        void first(Producer<String, String> mocked, Producer<String, String> real, Cluster cluster) {
            assertThat(mocked).isInstanceOf(MockProducer.class);
            assertThat(real).isInstanceOf(KafkaProducer.class);
            assertThat(cluster.nodes()).allMatch(ClusterNode::isRunning);
        }

        @ParameterizedTest
        @MethodSource("namedProducers")
        void second(String name, Producer<String, String> mocked) {
            assertThat(name).isEqualTo("a name");
            assertThat(mocked).isInstanceOf(MockProducer.class);
        }

        @ParameterizedTest
        @MethodSource("namedProducers")
        void behindAnAggregator(String name, ArgumentsAccessor all, Producer<String, String> real) {
            assertThat(all.size()).isEqualTo(3);
            assertThat(real).isInstanceOf(KafkaProducer.class);
        }
    }

    @Test
    void argumentOfAParameterizedClassIsNotOurs() {
        Runs.assertAllSucceeded(Runs.of(ClassArgumentsTestCase.class), 2 * 4);
    }

    @ParameterizedClass
    @MethodSource("producers")
    @EmbeddedCluster
    static class ClassArgumentsTestCase extends ArgumentsTestCase {

        private final Producer<String, String> mocked;
        private final Producer<String, String> real;

        ClassArgumentsTestCase(Producer<String, String> mocked, Producer<String, String> real) {
            this.mocked = mocked;
            this.real = real;
        }

        @Override
        void first(Producer<String, String> parameter, Producer<String, String> other, Cluster cluster) {}

        @Test
        void areGiven(Producer<String, String> parameter) {
            assertThat(mocked).isInstanceOf(MockProducer.class);
            assertThat(real).isInstanceOf(KafkaProducer.class);
            assertThat(parameter).isInstanceOf(KafkaProducer.class);
        }

        @Nested
        @ParameterizedClass
        @MethodSource("io.embeddedcluster.junit5.ForeignParametersTest$ArgumentsTestCase#namedProducers")
        class Inner {

            private final Producer<String, String> ofInner;

            Inner(String name, Producer<String, String> ofInner) {
                this.ofInner = ofInner;
            }

            @Test
            void isGiven(Producer<String, String> parameter) {
                assertThat(ofInner).isInstanceOf(MockProducer.class).isNotSameAs(mocked);
                assertThat(parameter).isInstanceOf(KafkaProducer.class);
            }
        }
    }
}
