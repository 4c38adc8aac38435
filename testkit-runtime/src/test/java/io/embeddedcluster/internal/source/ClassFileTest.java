package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClassFileTest {

    @Test
    void namesClassesOfAnnotationsSignaturesAndCopiedConstants() throws IOException {
        assertThat(ClassFile.of(Sample.class).classNames())
                .contains(Tag.class.getName(), Duration.class.getName(), HttpURLConnection.class.getName());
    }

    @Test
    void methodReferenceNamesItsMember() throws IOException {
        assertThat(ClassFile.of(Sample.class).members())
                .contains(new ClassFile.Member("java.lang.Thread", "interrupt"))
                .noneMatch(member -> member.owner().equals(Sample.class.getName()));
    }

    @Test
    void writtenDefaultCountsAndRepeatedAnnotationsStayApart() throws Exception {
        assertThat(ClassFile.writtenAttributes(Sample.class, Tag.class))
                .containsExactly(Set.of("value"), Set.of("value"));
        assertThat(ClassFile.writtenAttributes(Sample.class.getDeclaredMethod("status"), Timeout.class))
                .containsExactly(Set.of("value", "threadMode"));
        assertThat(ClassFile.writtenAttributes(Sample.class.getDeclaredMethod("status", Path.class), Timeout.class))
                .isEmpty();
    }

    @Test
    void fileOfAFutureJavaOpens() throws IOException {
        byte[] file = bytesOfSample();
        file[7] = 120;

        assertThat(ClassFile.of(file).classNames()).contains(Duration.class.getName());
    }

    @Test
    void cutFileIsRefused() throws IOException {
        byte[] file = bytesOfSample();

        for (int length : List.of(0, 9, file.length / 2)) {
            assertThatIOException().isThrownBy(() -> ClassFile.of(Arrays.copyOf(file, length)));
        }
    }

    private static byte[] bytesOfSample() throws IOException {
        try (InputStream file = Sample.class.getResourceAsStream("ClassFileTest$Sample.class")) {
            return file.readAllBytes();
        }
    }

    @Tag("first")
    @Tag("second")
    interface Sample {
        List<Duration> waits();

        int status(Path file);

        @Timeout(value = 1, threadMode = Timeout.ThreadMode.INFERRED)
        default int status() {
            return HttpURLConnection.HTTP_OK;
        }

        default Consumer<Thread> stopper() {
            return Thread::interrupt;
        }
    }
}
