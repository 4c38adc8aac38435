package io.embeddedcluster.internal.explore.run.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LibraryClassesTest {

    private static final AtomicInteger INITIALIZATIONS = new AtomicInteger();

    static final class Writer {
        static final int NUMBER = INITIALIZATIONS.incrementAndGet();

        private Writer() {}
    }

    @Test
    void listHasTheClassesOfJarsAndOfTheJdkButNotTheClassesOfTheProject() {
        WorkerCommand command = WorkerCommand.of(getClass(), List.of(getClass()), true);

        assertThat(LibraryClasses.ofThisJvm(command).names())
                .contains(Test.class.getName(), AtomicInteger.class.getName())
                .doesNotContain(getClass().getName());
    }

    @Test
    void loadingExecutesNoCodePassesOverUnknownNamesAndEndsWhenWorkComes() {
        AtomicInteger looks = new AtomicInteger();

        new LibraryClasses(List.of("shop.Proxy", Writer.class.getName(), "shop.Third", "shop.Fourth"))
                .loadUntil(() -> looks.incrementAndGet() == 3);

        assertThat(looks).hasValue(3);
        assertThat(INITIALIZATIONS).hasValue(0);
    }
}
