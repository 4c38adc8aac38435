package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.internal.service.ForgottenCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** If a test lacks {@link EmbeddedCluster}, our extension does not run, but the log still says what is missing. */
class ForgottenClusterTest {

    /** Keeps log messages instead of printing them. */
    private static final class Messages extends Handler {

        private final List<String> texts = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord message) {
            texts.add(message.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void launcherSaysWhatIsMissing() {
        Logger logger = Logger.getLogger(ForgottenCluster.class.getName());
        Messages messages = new Messages();
        logger.addHandler(messages);
        try {
            LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClass(ForgottenTestCase.class), selectClass(OfAnotherExtensionTestCase.class))
                    // A run of jqwik would close the clusters of another jqwik run in this JVM.
                    .filters(EngineFilter.includeEngines("junit-jupiter"))
                    .build();
            LauncherFactory.create().execute(request);
        } finally {
            logger.removeHandler(messages);
        }
        assertThat(messages.texts)
                .singleElement()
                .asString()
                .startsWith("neverRuns(Cluster): there is no cluster for the parameter io.embeddedcluster.Cluster ")
                .endsWith("(expected: @EmbeddedCluster on the class or the method)");
    }

    static class ForgottenTestCase {

        @Test
        void neverRuns(Cluster cluster) {}
    }

    static class OfAnotherExtensionTestCase {

        @Test
        void neverRuns(Admin admin) {}
    }
}
