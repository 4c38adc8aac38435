package io.embeddedcluster.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command that repeats a test fits the build tool and the shell. */
class RepeatCommandTest {

    private static final String TEST = "shop.OrdersTest$Late#ships";
    private static final Map<String, String> SEED = Map.of("embeddedcluster.seed", "-42");

    @TempDir
    private Path build;

    private RepeatCommand under(String tool, String system, Path project) {
        Properties jvm = new Properties();
        jvm.putAll(Map.of(tool, "1", "os.name", system, "user.dir", project.toString()));
        return new RepeatCommand(jvm);
    }

    @Test
    void mavenGetsOptions() {
        assertThat(under("surefire.test.class.path", "Linux", build)
                        .of(TEST, Map.of("embeddedcluster.kafka.home", "/opt/my kafka")))
                .isEqualTo("mvn test -Dtest='shop.OrdersTest$Late#ships' -Dembeddedcluster.kafka.home='/opt/my kafka'");
        assertThat(under("surefire.test.class.path", "Windows 11", build).of(TEST, SEED))
                .isEqualTo("mvn test \"-Dtest=shop.OrdersTest*Late#ships\" \"-Dembeddedcluster.seed=-42\"");
    }

    @Test
    void gradleGetsEnvironmentVariables() {
        assertThat(under("org.gradle.test.worker", "Mac OS X", build).of(TEST, SEED))
                .isEqualTo("EMBEDDEDCLUSTER_SEED=-42 gradle :test --rerun --tests 'shop.OrdersTest$Late.ships'");
        assertThat(under("org.gradle.test.worker", "Windows 11", build).of(TEST, SEED))
                .isEqualTo("cmd /c \"set EMBEDDEDCLUSTER_SEED=-42&& gradle :test --rerun --tests"
                        + " shop.OrdersTest*Late.ships\"");
    }

    @Test
    void gradleGetsItsWrapperTheProjectAndTheTask() throws IOException {
        Files.createFile(build.resolve("settings.gradle.kts"));
        Files.createFile(build.resolve("gradlew"));
        Path project = build.resolve("services/shop");
        RepeatCommand command = under("org.gradle.test.worker", "Linux", project);
        command.jvm()
                .setProperty(
                        "org.gradle.internal.worker.tmpdir",
                        project.resolve("build/tmp/chaosTest/work").toString());

        assertThat(command.of("ATest#b", SEED))
                .isEqualTo("EMBEDDEDCLUSTER_SEED=-42 ./gradlew -p services/shop chaosTest --rerun --tests 'ATest.b'");
    }

    @Test
    void anIdeGetsOptionsOfTheJvm() {
        assertThat(under("idea.test.cyclic.buffer.size", "Linux", build).of(TEST, SEED))
                .isEqualTo("-Dembeddedcluster.seed=-42");
    }
}
