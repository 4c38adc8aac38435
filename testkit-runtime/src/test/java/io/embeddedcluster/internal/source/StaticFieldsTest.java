package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class StaticFieldsTest {
    private static final List<String> STARTED = new ArrayList<>();

    static final class Stub {
        final List<String> rows = new ArrayList<>(List.of("coat", "hat"));
    }

    static class Subject {
        static final Stub STUB = new Stub();

        static final class Listener {
            static final CountDownLatch OPEN = new CountDownLatch(3);
        }

        static final class Servers {
            static final boolean IS_STARTED = STARTED.add("container");
        }
    }

    @Test
    void sizesCoverStubsAndHelpersAndStartNothing() {
        assertThat(TestCode.of(Subject.class).staticSizes()).isEqualTo(Map.of("Subject.STUB", 2L, "Listener.OPEN", 3L));
        assertThat(STARTED).isEmpty();
    }
}
