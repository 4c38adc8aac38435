package io.embeddedcluster.apache;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.history.PushedMetrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;

/** Gives the metrics that clients push to the class of a test that a real broker would load as a plugin. */
final class MetricsPlugin implements AutoCloseable {

    private static final long PERIOD_MILLIS = 10;

    private final Cluster cluster;
    private final ClientTelemetryExporter exporter;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private int exportedCount;

    MetricsPlugin(Cluster cluster, String className) {
        this.cluster = cluster;
        try {
            exporter = Class.forName(className)
                    .asSubclass(ClientTelemetryExporterProvider.class)
                    .getConstructor()
                    .newInstance()
                    .clientTelemetryExporter();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("metric.reporters: " + className, e);
        }
        timer.scheduleWithFixedDelay(this::export, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void export() {
        List<PushedMetrics> pushed = cluster.pushedMetrics();
        pushed.subList(exportedCount, pushed.size())
                .forEach(metrics -> exporter.exportMetrics(new Context(), new Payload(metrics)));
        exportedCount = pushed.size();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** An empty context. The plugins of the tests do not read it. */
    private record Context() implements ClientTelemetryContext {

        @Override
        public int pushIntervalMs() {
            return 0;
        }

        @Override
        public AuthorizableRequestContext authorizableRequestContext() {
            throw new UnsupportedOperationException("the request context of a real broker");
        }
    }

    private record Payload(PushedMetrics metrics) implements ClientTelemetryPayload {

        @Override
        public Uuid clientInstanceId() {
            return Uuid.fromString(metrics.clientInstanceId());
        }

        @Override
        public boolean isTerminating() {
            return metrics.isLast();
        }

        @Override
        public String contentType() {
            return "OTLP";
        }

        @Override
        public ByteBuffer data() {
            return metrics.data();
        }
    }
}
