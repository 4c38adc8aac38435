package io.embeddedcluster.internal.explore.run.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WorkerJvmTest {
    private static final WorkerPool POOL = new WorkerPool();

    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** A worker whose shutdown hook never ends. */
    static final class Obedient {
        private Obedient() {}

        public static void main(String[] arguments) throws InterruptedException, IOException {
            ParentJvm parent = new ParentJvm();
            while (true) {
                String order = (String) parent.nextOrder();
                switch (order) {
                    case "sleep" -> TimeUnit.DAYS.sleep(1);
                    case "chat" -> System.out.print("a line\n" + System.in.read() + " without its end");
                    case "spin" -> spin();
                    case "resist" -> Runtime.getRuntime().addShutdownHook(new Thread(new CompletableFuture<>()::join));
                    default -> order = parent.ask(order).toString();
                }
                System.out.flush();
                parent.answer(order.equals("resist") ? ProcessHandle.current().pid() : order);
            }
        }

        private static void spin() {
            while (true) {
                Thread.onSpinWait();
            }
        }
    }

    /** Stands for a build: starts a worker, prints its id, and waits. */
    static final class Build {
        private Build() {}

        public static void main(String[] arguments) throws WorkerLostException {
            System.out.println(start().order("resist", question -> "", LIMIT));
            new CompletableFuture<>().join();
        }
    }

    private static WorkerJvm start() throws WorkerLostException {
        return POOL.take(WorkerCommand.of(Obedient.class, List.of(Obedient.class), true));
    }

    @Test
    @Tag("portable")
    void workerSkipsTimeAndKeepsItsOutputApartFromItsAnswersUntilItHangs() throws WorkerLostException {
        WorkerJvm worker = start();
        try {
            assertThat(worker.order("sleep", question -> "", LIMIT)).isEqualTo("sleep");
            assertThat(worker.order("chat", question -> "", LIMIT)).isEqualTo("chat");
            assertThat(worker.output()).containsExactly("a line", "-1 without its end");
            Serializable large = "größe".repeat(50_000);
            assertThat(worker.order(large, question -> question + "?", LIMIT)).isEqualTo(large + "?");

            assertThatExceptionOfType(WorkerLostException.class)
                    .isThrownBy(() -> worker.order("spin", question -> "", Duration.ofMillis(100)))
                    .withMessageStartingWith("its worker has not answered within ");
            assertThat(worker.isAlive()).isFalse();
        } finally {
            POOL.end(List.of(worker));
        }
    }

    @Test
    @Tag("slow")
    void workerAndItsFolderEndWhenItsBuildIsKilled(@TempDir Path temporary) throws Exception {
        Process build = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Build.class.getName())
                .start();
        try {
            ProcessHandle worker = ProcessHandle.of(Long.parseLong(
                            build.inputReader(StandardCharsets.UTF_8).readLine()))
                    .orElseThrow();

            build.destroyForcibly();

            assertThat(worker.onExit()).succeedsWithin(LIMIT);
            assertThat(Polling.await(
                            "the folder is empty",
                            LIMIT,
                            () -> temporary.toFile().list().length == 0))
                    .isTrue();
        } finally {
            build.destroyForcibly();
        }
    }

    @Test
    void workerInheritsAgentsAndOptionsButNoDebugger() {
        assertThat(WorkerCommand.inherited(List.of(
                        "-Xmx1g",
                        "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
                        "-javaagent:/ide/lib/idea_rt.jar=40001",
                        "-javaagent:/lib/mockito-core.jar",
                        "-javaagent:/lib/jacocoagent.jar=destfile=test.exec,append=false",
                        "-Dcom.sun.management.jmxremote.port=9010",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED")))
                .containsExactly(
                        "-Xmx1g",
                        "-javaagent:/lib/mockito-core.jar",
                        "-javaagent:/lib/jacocoagent.jar=destfile=test.exec,append=true",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED");
    }
}
