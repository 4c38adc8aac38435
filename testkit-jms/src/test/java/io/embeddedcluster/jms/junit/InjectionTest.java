package io.embeddedcluster.jms.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("comparison")
@Timeout(120)
class InjectionTest {

    @Test
    void missingClientIsNamedWithItsRemedy() {
        try (JmsCluster jms = JmsCluster.builder().broker(JmsBroker.CLASSIC).start()) {
            // The clients of this module are all for jakarta.jms.
            assertThatThrownBy(() -> InjectedFactory.provide(jms, javax.jms.ConnectionFactory.class))
                    .isInstanceOf(ExtensionConfigurationException.class)
                    .hasMessage(
                            "the class path has no client that implements javax.jms.ConnectionFactory (expected: a dependency on activemq-client 5 or qpid-jms-client 1)");
        }
    }

    @Test
    void javaxProjectGetsItsOwnClient() throws Exception {
        URL[] jars = {
            Path.of("target/javax-client/activemq-client.jar").toUri().toURL(),
            jarOf(javax.jms.Connection.class),
            jarOf(org.slf4j.Logger.class),
            jarOf(org.fusesource.hawtbuf.Buffer.class)
        };
        try (JmsCluster jms = JmsCluster.builder().queue("orders").start();
                URLClassLoader project = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(project); // the client finds its transports there
            Class<?> type = project.loadClass("javax.jms.ConnectionFactory");
            InjectedResource factory = InjectedFactory.provide(jms, type);
            Object connection = type.getMethod("createConnection").invoke(factory.value());
            connection.getClass().getMethod("start").invoke(connection);

            assertThat(connection.getClass().getClassLoader()).isSameAs(project);
            factory.closing().close();
            assertThat(connection.getClass().getMethod("isClosed").invoke(connection))
                    .isEqualTo(true);
        } finally {
            Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
        }
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @ParameterizedTest
    @EnumSource
    void connectionsAreClosedEvenIfNoBrokerRuns(JmsBroker broker) throws Exception {
        try (JmsCluster jms = JmsCluster.builder().broker(broker).start()) {
            InjectedResource factory = InjectedFactory.provide(jms, ConnectionFactory.class);
            Connection connection = ((ConnectionFactory) factory.value()).createConnection();
            connection.start();
            jms.active().kill();

            factory.closing().close();

            assertThatThrownBy(connection::start)
                    .isInstanceOf(JMSException.class)
                    .hasMessageContaining("closed");
        }
    }
}
