package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.OtherJvm;
import io.embeddedcluster.world.ClusterStateException;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * If no file descriptors are left, the JVM can break for good. So a cluster refuses to start before that happens, and a later start
 * succeeds. This runs in a separate JVM with a low limit.
 */
@EnabledOnOs({OS.LINUX, OS.MAC})
class ExhaustedDescriptorsTest {

    private static final int LIMIT = 256;

    @Test
    void aStartWithoutDescriptorsSaysSoAndTheNextOneSucceeds() throws Exception {
        ProcessBuilder jvm = OtherJvm.command(StartTwice.class);
        jvm.command().addAll(0, List.of("sh", "-c", "ulimit -n " + LIMIT + " && exec \"$0\" \"$@\""));
        String output = OtherJvm.run(jvm);

        assertThat(output).containsPattern("refused: .*Too many open files").contains("started: ");
    }

    /** Uses up nearly all file descriptors, tries to start a cluster, closes them, and starts another cluster. */
    public static final class StartTwice {

        private static final int LEFT = 7;

        private StartTwice() {}

        public static void main(String[] arguments) throws IOException {
            ClusterBuilder spec = Cluster.builder().brokers(1).quorum(1);
            // Opens all jars of the class path. If the JVM could not open a jar at its first use, it would ignore the
            // jar from then on.
            StartTwice.class.getClassLoader().getResources("in-no-jar").hasMoreElements();
            Deque<FileInputStream> taken = takeAll();
            for (int i = 0; i < LEFT; i++) {
                taken.pop().close();
            }
            try (Cluster cluster = spec.start()) {
                System.out.println("started too early: " + cluster.bootstrapServers());
            } catch (ClusterStateException expected) {
                System.out.println("refused: " + expected.getMessage());
            }
            for (FileInputStream file : taken) {
                file.close();
            }
            try (Cluster cluster = spec.start()) {
                System.out.println("started: " + cluster.bootstrapServers());
            }
        }

        private static Deque<FileInputStream> takeAll() {
            Deque<FileInputStream> taken = new ArrayDeque<>();
            while (true) {
                try {
                    taken.push(new FileInputStream("/dev/null"));
                } catch (IOException exhausted) {
                    return taken;
                }
            }
        }
    }
}
