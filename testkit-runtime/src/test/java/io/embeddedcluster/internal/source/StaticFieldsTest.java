package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StaticFieldsTest {

    private final StaticFields fields = new StaticFields(type -> type != Servers.class);
    private final TestCode code = TestCode.of(Subject.class);

    @BeforeEach
    void reset() {
        Subject.FAKE.rows.clear();
        Subject.count = 0;
        Subject.port = 0;
    }

    private Optional<String> run(Runnable testMethod) {
        Optional<String> leftover = fields.testBegins(code);
        testMethod.run();
        fields.testHasEnded(code);
        return leftover;
    }

    @Test
    void setInAFakeIsALeftover() {
        assertThat(run(() -> Subject.FAKE.rows.add("coat"))).isEmpty();
        assertThat(run(() -> {})).contains("Subject.FAKE");
    }

    @Test
    void numberIsALeftoverEvenIfOnlyALaterRunChangesIt() {
        assertThat(run(() -> {})).isEmpty();
        assertThat(run(() -> Subject.count++)).isEmpty();
        assertThat(run(() -> {})).contains("Subject.count");
    }

    @Test
    void fieldThatTheSetUpResetsOrChoosesIsNoLeftover() {
        assertThat(run(() -> Subject.count++)).isEmpty();
        Subject.count = 0;
        Subject.port = 4711;

        assertThat(run(() -> {})).isEmpty();
    }

    @Test
    void classThatTheTestHasNotUsedYetStaysUninitialized() {
        assertThat(run(() -> {})).isEmpty();

        assertThat(fields.uninitialized()).containsExactly(Servers.class);
        assertThat(Subject.FAKE.rows).isEmpty();
    }

    static final class Fake {
        final Set<String> rows = new HashSet<>();
    }

    static final class Servers {
        static final List<Boolean> STARTED = List.of(Subject.FAKE.rows.add("container"));
    }

    static final class Subject {
        static final Fake FAKE = new Fake();
        static int count;
        static int port;
    }
}
