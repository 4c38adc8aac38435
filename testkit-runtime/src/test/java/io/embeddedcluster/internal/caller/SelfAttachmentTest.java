package io.embeddedcluster.internal.caller;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.jvm.ChildJvm;
import io.embeddedcluster.internal.jvm.SkippedTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts a JVM, because the agent stays in its JVM. */
class SelfAttachmentTest {

    /** Prints what the agent shows, or why there is no agent. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            try {
                StringJoiner loadedEarlier = new StringJoiner(",");
                List<Object> seen = new CopyOnWriteArrayList<>();
                Runnable end = new SelfAttachment()
                        .agent()
                        .watchCalls(
                                Set.of("java.util.StringJoiner.add"), (method, objects) -> seen.add(objects.get(1)));
                loadedEarlier.add("coat");
                end.run();
                System.out.println("saw " + seen + ", skips time: " + SkippedTime.isOn());
            } catch (IOException refusal) {
                System.out.println("no agent, because " + refusal.getMessage());
            }
        }
    }

    @TempDir
    private Path folder;

    private String outputWith(String option) throws IOException {
        Path output = folder.resolve("output.txt");
        Process jvm = ChildJvm.builder(List.of(
                        "-XX:TieredStopAtLevel=1",
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName()))
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.onExit()).succeedsWithin(Duration.ofMinutes(2));
        } finally {
            jvm.destroyForcibly();
        }
        return Files.readString(output);
    }

    @Test
    void agentShowsTheCallsOfALoadedClassAndLeavesTheClockAlone() throws IOException {
        assertThat(outputWith("-XX:+EnableDynamicAgentLoading")).contains("saw [coat], skips time: false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+DisableAttachMechanism", "-XX:-EnableDynamicAgentLoading"})
    void refusalIsOneLineThatNamesTheOption(String option) throws IOException {
        assertThat(outputWith(option).lines())
                .singleElement()
                .asString()
                .startsWith("no agent, because the JVM has ")
                .contains(option.substring(5));
    }
}
