package io.embeddedcluster.jms.internal.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The program as another program uses it, with its standard input and output. */
@Timeout(120)
@Tag("comparison")
class JmsProgramTest {

    @Test
    void programObeysCommands() throws Exception {
        String line = "start --broker classic --nodes 2 --queue orders";
        List<String> words = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        words.addAll(List.of(line.split(" ", -1)));
        Process process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out = process.inputReader(UTF_8);
                PrintWriter in = new PrintWriter(process.outputWriter(UTF_8), true)) {
            Iterator<String> answers = out.lines().iterator();
            UnaryOperator<String> ask = command -> {
                in.println(command);
                return answers.next();
            };
            Map<String, String> keys = Stream.generate(answers::next)
                    .takeWhile(each -> !each.equals("ready"))
                    .map(each -> each.split("=", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
            assertThat(keys).containsKeys("jms.nodes", "jms.openwire.url", "jms.amqp.url");

            assertThat(ask.apply("serve-and-crash jms-1 send once queue=orders"))
                    .startsWith("ok ");
            try (JMSContext shop = new ActiveMQConnectionFactory(keys.get("jms.url")).createContext()) {
                shop.createProducer().send(shop.createQueue("orders"), "a coat");
            }

            assertThat(ask.apply("active")).isEqualTo("ok jms-2");
            assertThat(ask.apply("messages orders")).isEqualTo("ok [\"a coat\"]");
            assertThat(ask.apply("queues")).contains("\"orders\"");
            assertThat(ask.apply("pause jms-2"))
                    .startsWith("error pause of jms-2 is not supported by ActiveMQ Classic");
            assertThat(ask.apply("start jms-1")).startsWith("ok");
            assertThat(ask.apply("await recovered")).isEqualTo("ok");
            assertThat(ask.apply("check")).startsWith("ok ").contains("1 confirmed messages, 0 lost");
            assertThat(ask.apply("quit")).isEqualTo("ok");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
