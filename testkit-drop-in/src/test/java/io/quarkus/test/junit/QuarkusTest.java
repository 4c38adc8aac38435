package io.quarkus.test.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Stands in for the annotation of Quarkus: a JVM has one application at a time, which lives until JUnit has run its last test. */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(QuarkusTest.Application.class)
public @interface QuarkusTest {

    /** Refuses a second start. */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
    final class Application implements BeforeAllCallback, ExtensionContext.Store.CloseableResource, AutoCloseable {
        private static final AtomicBoolean IS_RUNNING = new AtomicBoolean();

        @Override
        public void beforeAll(ExtensionContext context) {
            assertThat(IS_RUNNING.getAndSet(true))
                    .as("another application runs")
                    .isFalse();
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put(Application.class, this);
        }

        @Override
        public void close() {
            IS_RUNNING.set(false);
        }
    }
}
