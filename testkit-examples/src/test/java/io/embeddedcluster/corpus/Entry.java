package io.embeddedcluster.corpus;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One mistake: an application with its corrected twin, and the test that a user would write who does not know the mistake. */
@ExtendWith({Entry.Setup.class, PlainRun.class, DefaultChaos.class, PostgresQueries.class})
public abstract class Entry {

    /** The configuration parameter that selects the {@link Variant}. */
    static final String VARIANT = "corpus.variant";

    protected static final List<String> ORDERS =
            IntStream.rangeClosed(1, 10).mapToObj(number -> "order-" + number).toList();

    protected boolean isWrong;
    private Runnable endOfHeartbeat = () -> {};

    /** Lets a {@link Disguise} repeat a write until the test has cleaned up. */
    protected final void beat(Runnable write) {
        endOfHeartbeat = Disguise.present().beat(write);
    }

    @AfterEach
    final void endHeartbeat() {
        endOfHeartbeat.run();
    }

    /** Stands for work that takes some time. */
    protected static void work(long millis) throws InterruptedException {
        Thread.sleep(millis);
    }

    /** Selects the variant and the disguise. In the JVM of the test, a run also ends the search. */
    static final class Setup implements BeforeEachCallback {

        @Override
        public void beforeEach(ExtensionContext context) {
            Cores.release();
            ((Entry) context.getRequiredTestInstance()).isWrong = context.getConfigurationParameter(
                                    VARIANT, Variant::valueOf)
                            .orElse(Variant.CORRECT)
                    == Variant.WRONG;
            context.getConfigurationParameter(Disguise.SEED, seed -> Disguise.of(Long.parseLong(seed)))
                    .orElse(Disguise.NONE)
                    .putOn();
        }
    }
}
