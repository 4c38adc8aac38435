package io.embeddedcluster.corpus;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One mistake: an application with its corrected twin, and the test that a user would write who does not know the mistake. */
@ExtendWith({Entry.Setup.class, PlainRun.class, DefaultChaos.class})
public abstract class Entry {

    /** The configuration parameter that selects the {@link Variant}. */
    static final String VARIANT = "corpus.variant";

    protected static final List<String> ORDERS =
            IntStream.rangeClosed(1, 10).mapToObj(number -> "order-" + number).toList();

    protected boolean isWrong;

    /** Stands for work that takes some time. */
    protected static void work(long millis) throws InterruptedException {
        Thread.sleep(millis);
    }

    /** Selects the variant. */
    static final class Setup implements BeforeEachCallback {

        @Override
        public void beforeEach(ExtensionContext context) {
            ((Entry) context.getRequiredTestInstance()).isWrong = context.getConfigurationParameter(
                                    VARIANT, Variant::valueOf)
                            .orElse(Variant.CORRECT)
                    == Variant.WRONG;
        }
    }
}
