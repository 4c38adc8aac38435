package io.embeddedcluster.internal.engine.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.support.DoomedJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(180)
@EnabledOnOs(OS.LINUX)
class JanitorTest {
    private static ProcessBuilder shell(String script) {
        return new ProcessBuilder("/bin/sh", "-c", "PATH=$PATH:/usr/bin:/bin; " + script);
    }

    /** Prints the folder of a cluster, and the ids of a paused server, of a daemon, and of a process without its environment. */
    static final class Build {
        private Build() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            ChildProcesses cluster = new ChildProcesses(Throwable::printStackTrace);
            System.out.println(cluster.folder());
            String server = firstLine(
                    shell("exec setsid sh -c 'echo $$; kill -s STOP $$'").start());
            Files.writeString(cluster.pidFile("server"), server + "\n");
            System.out.println(server);
            for (String script : List.of(
                    "(setsid sh -c 'echo $$; exec sleep 600' &); exec sleep 600",
                    "exec env -i setsid sh -c 'echo $$; exec sleep 600'")) {
                System.out.println(firstLine(new ProcessFamily(shell(script)).first()));
            }
            Thread.currentThread().join();
        }
    }

    private static String firstLine(Process process) throws IOException {
        return process.inputReader().readLine();
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Polling.await(what, Duration.ofMinutes(1), condition))
                .as(what)
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void serversInstancesAndFilesEndWithAKilledJvm(DoomedJvm.Death death) throws IOException {
        List<ProcessHandle> started = new ArrayList<>();
        try (DoomedJvm build = new DoomedJvm(Build.class)) {
            Path folder = Path.of(build.readLine());
            for (int count = 0; count < 3; count++) {
                started.add(ProcessHandle.of(Long.parseLong(build.readLine())).orElseThrow());
            }
            assertThat(started).allMatch(ProcessFamily::lives);

            build.die(death);

            await("all processes have ended", () -> started.stream().noneMatch(ProcessFamily::lives));
            await("all files are gone", () -> !Files.exists(folder.getParent()));
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void familyDoesNotWaitForAnUnreapedMember() throws IOException {
        ProcessFamily family = new ProcessFamily(shell("sleep 600 & echo $!; exec sleep 600"));
        try {
            ProcessHandle child =
                    ProcessHandle.of(Long.parseLong(firstLine(family.first()))).orElseThrow();
            await(
                    "the parent reaps no more",
                    () -> family.first().info().command().orElse("").endsWith("sleep"));
            child.destroyForcibly();

            await(
                    "only the parent lives",
                    () -> family.all().equals(List.of(family.first().toHandle())));
        } finally {
            family.kill();
        }
    }

    @Test
    void deletionSparesTheTargetOfALink(@TempDir Path ofUser) throws IOException {
        Path file = Files.createFile(ofUser.resolve("stock"));
        ChildProcesses cluster = new ChildProcesses(Throwable::printStackTrace);
        Files.createSymbolicLink(cluster.folder().resolve("link"), ofUser);

        cluster.close();

        assertThat(cluster.folder()).doesNotExist();
        assertThat(file).exists();
    }
}
