package io.embeddedcluster.jms.internal.library;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsClusterBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A missing, damaged or old library, and a broker that ends during its start. */
@Timeout(120)
class LibraryTest {

    @TempDir
    Path home;

    private JmsClusterBuilder fromHome(JmsBroker broker) {
        return Builders.withDefaultSettings(
                JmsCluster.builder().broker(broker),
                Map.of(Library.valueOf(broker.name()).homeSetting(), home.toString()));
    }

    private void writeJar(String folder, String artifact, String version) throws IOException {
        Path jar = Files.createDirectories(home.resolve(folder)).resolve(artifact + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/maven/org.apache.activemq/" + artifact + "/pom.properties"));
            out.write(("version=" + version + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void classPathWithoutTheBundleNamesTheDependency() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Library.ARTEMIS.readBundle(ClassLoader.getPlatformClassLoader()))
                .withMessage(
                        "the class path has no Artemis (expected: the dependency io.embeddedcluster:testkit-jms-artemis,"
                                + " or the folder of a release in embeddedjms.artemis.home)");
    }

    @Test
    void folderWithTheOtherBrokerIsRefused() throws IOException {
        writeJar("lib", "activemq-broker", "6.3.3");

        assertThatIllegalArgumentException()
                .isThrownBy(fromHome(JmsBroker.ARTEMIS)::start)
                .withMessage("embeddedjms.artemis.home: " + home
                        + " has no jar artemis-server (expected: the folder of Artemis 2.40 or newer)");
    }

    @ParameterizedTest
    @CsvSource({"ARTEMIS, artemis-server, 2.9.0, Artemis 2.40", "CLASSIC, activemq-broker, 5.19.7, ActiveMQ Classic 6.1"
    })
    void oldLibraryIsRefused(JmsBroker broker, String artifact, String version, String oldest) throws IOException {
        writeJar("lib", artifact, version);

        assertThatIllegalArgumentException()
                .isThrownBy(fromHome(broker)::start)
                .withMessageEndingWith(
                        " has version " + version + " (expected: the folder of " + oldest + " or newer)");
    }

    @Test
    void damagedJarIsNamed() throws IOException {
        Path jar = Files.writeString(home.resolve("broker.jar"), "a download that went wrong");

        assertThatIllegalArgumentException()
                .isThrownBy(fromHome(JmsBroker.CLASSIC)::start)
                .withMessageContaining(jar + " is not a jar");
    }

    @ParameterizedTest
    @CsvSource({"ARTEMIS, artemis-server, 2.58.0", "CLASSIC, activemq-broker, 6.4.1"})
    void incompleteLibraryEndsTheStartWithTheMissingClass(JmsBroker broker, String artifact, String version)
            throws IOException {
        writeJar("", artifact, version);

        assertThatIllegalStateException()
                .isThrownBy(fromHome(broker)::start)
                .withMessageContainingAll(
                        "has ended during its start", "org/apache/activemq", "(expected: a complete release");
    }

    @ParameterizedTest
    @CsvSource({"ARTEMIS, clusterPasswort", "CLASSIC, useAuthenticatedPrincipalForJMSXUserID"})
    void refusedSettingShowsNoSecret(JmsBroker broker, String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(JmsCluster.builder().broker(broker).config(name, "hunter2")::start)
                .withMessageContainingAll(name, "[hidden]")
                .withMessageNotContaining("hunter2")
                .withNoCause();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schedulerSuport | true | schedulerSuport is not a setting of ActiveMQ Classic (expected:
            schedulerSupport | yes | schedulerSupport: yes (expected: true or false)
            systemUsage.memoryUsage.limit | 1g | systemUsage.memoryUsage.limit: 1g (expected: a whole number)
            persistent | false | persistent cannot be set
            """)
    void wrongSettingOfClassicIsRefused(String name, String value, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(JmsCluster.builder().broker(JmsBroker.CLASSIC).config(name, value)::start)
                .withMessageStartingWith(sentence);
    }

    @Test
    void brokerThatEndsDuringItsStartGivesItsOwnError() {
        JmsClusterBuilder tooLarge = JmsCluster.builder()
                .broker(JmsBroker.CLASSIC)
                .config("adjustUsageLimits", "false")
                .config("systemUsage.memoryUsage.limit", String.valueOf(Long.MAX_VALUE));

        assertThatIllegalStateException()
                .isThrownBy(tooLarge::start)
                .withMessageContainingAll(
                        "ActiveMQ Classic has ended during its start", "more than the maximum available for the JVM");
    }
}
