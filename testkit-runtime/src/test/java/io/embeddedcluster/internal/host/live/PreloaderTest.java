package io.embeddedcluster.internal.host.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.internal.host.UninterruptibleWait;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PreloaderTest {
    @Test
    void libraryThatCannotBeLinkedDoesNotStopTheNextStep() {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "one processor loads nothing ahead");
        CountDownLatch next = new CountDownLatch(1);
        Preloader.Step broken = () -> {
            throw new NoClassDefFoundError("an optional library");
        };

        boolean hasRun = new Preloader(getClass().getClassLoader(), broken, next::countDown)
                .during(() -> UninterruptibleWait.on(next, Duration.ofSeconds(30)));

        assertThat(hasRun).isTrue();
    }
}
