package io.embeddedcluster.rabbitmq.clients;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

class OtherProtocolTest {

    @Test
    void failureReportNamesTheRightStarterForAClientOfAmqpOnePointZero() {
        Throwable failure = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(OnePointZeroTestCase.class))
                .execute()
                .testEvents()
                .failed()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow();

        assertThat(failure.getSuppressed()[0])
                .hasMessageContaining("the client speaks AMQP 1.0")
                .hasMessageContaining("spring-boot-starter-rabbitmq");
    }

    @EmbeddedRabbit(nodes = 1)
    static class OnePointZeroTestCase {

        /** More entries than the report shows of the journal. */
        private static final int LATER_ENTRIES = 60;

        @Test
        void failsLongAfterTheRefusal(RabbitCluster rabbit, Channel other) throws IOException {
            URI node = URI.create("amqp://" + rabbit.node(1).address());
            String header = "AMQP\3\1\0\0";
            String answer;
            try (Socket client = new Socket(node.getHost(), node.getPort())) {
                client.getOutputStream().write(header.getBytes(ISO_8859_1));
                answer = new String(client.getInputStream().readAllBytes(), ISO_8859_1);
            }
            for (int i = 0; i < LATER_ENTRIES; i++) {
                other.queueDeclare("mails-" + i, true, false, false, Map.of("x-queue-type", "quorum"));
                other.queueDelete("mails-" + i);
            }

            assertThat(answer).isEqualTo(header);
        }
    }
}
