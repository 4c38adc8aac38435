package io.embeddedcluster.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.support.Summaries;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message is no input of the test if the main sources send it. The tests compile a project with both kinds of sources. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@Isolated("without workers, the agent shows the calls of all tests of this JVM")
class SendsOfMainSourcesTest {
    private static final String MAIN = """
            class Shop {
                static void listen(Channel channel, DeliverCallback to) throws Exception { channel.basicConsume("orders", true, to, tag -> {}); }
                static void publish(Channel channel) throws Exception { channel.basicPublish("", "orders", null, null); }
                static void publish(Channel channel, String key) throws java.io.IOException { channel.basicPublish("shop", key, null, null); }
                static void serve(Channel channel) throws Exception { listen(channel, (tag, order) -> publish(channel, "requests")); }
            }
            """;
    private static final String SUPPORT = """
            class Orders {
                static void place(Channel channel) throws Exception { channel.basicPublish("", "orders", null, null); }
            }
            """;
    private static final String PRICES = """
            class Prices {
                static void announce(Channel channel) throws Exception { channel.basicPublish("", "orders", null, null); }
            }
            """;
    private static final String POM = """
            <project><artifactId>shop</artifactId><dependencies>
                <dependency><artifactId>latest-prices</artifactId></dependency>
                <dependency><artifactId>shop-test-support</artifactId><scope>test</scope></dependency>
            </dependencies></project>
            """;
    private static final String TESTS = """
            import io.embeddedcluster.rabbitmq.junit.*;
            @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
            class CallsService {
                @io.embeddedcluster.world.junit.ExploreTest(except = {"lose-", "close-", "late-", "outage", "restart-", "block", "MESSAGE", "then"})
                void test(Channel channel) throws Exception {
                    var shipped = new java.util.concurrent.CompletableFuture<Delivery>();
                    Shop.listen(channel, (tag, order) -> shipped.complete(order));
                    Shop.publish(channel);
                    shipped.get(1, java.util.concurrent.TimeUnit.SECONDS);
                }
            }
            @EmbeddedRabbit(nodes = 1)
            class PlaysTheBank {
                @io.embeddedcluster.world.junit.ExploreTest(except = {"lose-", "close-", "late-", "outage", "restart-", "block", "MESSAGE", "then"})
                void test(Channel channel) throws Exception {
                    channel.exchangeDeclare("shop", "direct");
                    for (String queue : java.util.List.of("orders", "requests", "answers")) {
                        channel.queueDeclare(queue, true, false, false, null);
                        channel.queueBind(queue, "shop", queue);
                    }
                    var paid = new java.util.concurrent.CompletableFuture<Delivery>();
                    Shop.serve(channel);
                    channel.basicConsume("requests", true, (tag, request) -> channel.basicPublish("shop", "answers", null, null), tag -> {});
                    channel.basicConsume("answers", true, (tag, answer) -> paid.complete(answer), tag -> {});
                    channel.basicPublish("shop", "orders", null, null);
                    paid.get(15, java.util.concurrent.TimeUnit.SECONDS);
                }
            }
            @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
            class CallsModules {
                @io.embeddedcluster.world.junit.ExploreTest(except = {"lose-", "close-", "late-", "outage", "restart-", "block", "MESSAGE", "then"})
                void test(Channel channel) throws Exception {
                    var seen = new java.util.concurrent.Semaphore(0);
                    Shop.listen(channel, (tag, order) -> seen.release());
                    Orders.place(channel);
                    seen.acquire();
                    Prices.announce(channel);
                    org.junit.jupiter.api.Assertions.assertTrue(seen.tryAcquire(15, java.util.concurrent.TimeUnit.SECONDS));
                }
            }
            @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
            class Listens {
                java.util.concurrent.CompletableFuture<Delivery> seen = new java.util.concurrent.CompletableFuture<>();
                @org.junit.jupiter.api.BeforeEach
                void listen(Channel reader) throws Exception { reader.basicConsume("orders", true, (tag, order) -> seen.complete(order), tag -> {}); }
                @io.embeddedcluster.world.junit.ExploreTest(seconds = 1, except = "MESSAGE")
                void test(Channel channel) throws Exception {
                    Shop.publish(channel);
                    seen.get(15, java.util.concurrent.TimeUnit.SECONDS);
                }
            }
            """;

    @TempDir
    static Path folder;

    private static URLClassLoader project;
    private static String classPath = System.getProperty("java.class.path");

    @BeforeAll
    static void compileProject() throws IOException {
        project = new URLClassLoader(
                new URL[] {
                    compile(MAIN, "shop/target/classes"),
                    compile(SUPPORT, "shop-test-support/target/classes"),
                    compile(PRICES, "latest-prices/target/classes"),
                    compile(TESTS, "shop/target/test-classes")
                },
                SendsOfMainSourcesTest.class.getClassLoader());
        Files.writeString(folder.resolve("shop/pom.xml"), POM);
        for (String module : List.of("latest-prices", "shop-test-support")) {
            Files.writeString(
                    folder.resolve(module + "/pom.xml"), "<project><artifactId>" + module + "</artifactId></project>");
        }
        Files.writeString(
                folder.resolve("pom.xml"),
                "<project><modules><module>latest-prices</module><module>shop-test-support</module></modules></project>");
    }

    private static URL compile(String code, String place) throws IOException {
        Path source =
                Files.writeString(folder.resolve("Code.java"), "package shop; import com.rabbitmq.client.*;" + code);
        Path classes = Files.createDirectories(folder.resolve(place));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                classes.toString(),
                                source.toString()))
                .isZero();
        classPath += File.pathSeparator + classes;
        return classes.toUri().toURL();
    }

    @AfterAll
    static void closeProject() throws IOException {
        project.close();
    }

    @ParameterizedTest
    @CsvSource({
        "shop.Shop shop.CallsService, APPLICATION",
        "shop.CallsService shop.Shop, TEST",
        "shop.Orders shop.CallsService, TEST",
        "shop.PlaysTheBank, TEST",
        "java.lang.Thread, UNKNOWN",
        "reactor.core.publisher.Mono shop.CallsService, UNKNOWN"
    })
    void innermostClassOfTheProjectDecides(String classes, Caller caller) throws Exception {
        List<StackTraceElement> stack = Stream.of(("com.rabbitmq.client.Channel " + classes).split(" ", -1))
                .map(name -> new StackTraceElement(name, "call", null, 1))
                .toList();

        assertThat(TestCode.of(project.loadClass("shop.CallsService")).callerOf(stack, false))
                .isEqualTo(caller);
    }

    @ParameterizedTest
    @CsvSource({"time, real", "workers, 0"})
    void sendOfAServiceInTheThreadOfTheTestGetsItsFaults(String setting, String value) throws Exception {
        String summary = Summaries.of(project.loadClass("shop.CallsService"), Map.of(setting, value));

        assertThat(summary).contains("nack [1]").doesNotContain("left out", "hit the test");
    }

    /** The first and the third message come from the test. All three have one channel and one exchange. */
    @Test
    void serviceIsBlamedForItsOwnMessageAlthoughAListenerOfTheTestAnswers() throws Exception {
        assertThat(Summaries.of(project.loadClass("shop.PlaysTheBank"), Map.of("fail", "none")))
                .contains(" 1 with a bug, 0 not judged", "nack [2]\n")
                .doesNotContain("nack [1", "nack [3");
    }

    /** The first message comes from a module of helpers, and the second from a module of the application. */
    @Test
    void buildSaysWhichModuleGetsFaultsAndTheSummaryNamesTheOther() throws Exception {
        assertThat(Summaries.of(project.loadClass("shop.CallsModules"), Map.of("fail", "none")))
                .contains("nack [2]\n", "The calls of the module shop-test-support count as the test's")
                .doesNotContain("nack [1", "latest-prices");
    }

    @Test
    void listenerThatTheSetupOfTheTestStartsMeetsNoFault() throws Exception {
        assertThat(Summaries.of(project.loadClass("shop.Listens"), Map.of("fail", "none", "except", "MESSAGE")))
                .contains(
                        "\nPUBLISH of queue orders",
                        "no fault or moment for these names of embeddedcluster.explore.except: MESSAGE")
                .doesNotContain("left out");
    }
}
