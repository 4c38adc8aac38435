package io.embeddedcluster.spring.internal.application;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/** Stands for one lifecycle bean in an {@link OrderlyStop}. It stops only some parts of the bean, and starts these parts again. Threading: the thread of a fault. */
final class LifecycleStep implements SmartLifecycle {

    private final int phase;
    private final List<Lifecycle> parts;
    private final Runnable beforeStop;
    private final Runnable afterStop;
    private CompletableFuture<?> stopped = new CompletableFuture<>();
    private boolean isRunning = true;

    /** @param parts empty if the bean only passes the order of its dependencies on */
    LifecycleStep(int phase, List<Lifecycle> parts, Runnable beforeStop, Runnable afterStop) {
        this.phase = phase;
        this.parts = parts;
        this.beforeStop = beforeStop;
        this.afterStop = afterStop;
    }

    @Override
    public int getPhase() {
        return phase;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public void stop(Runnable callback) {
        isRunning = false;
        beforeStop.run();
        stopped =
                CompletableFuture.allOf(parts.stream().map(LifecycleStep::stop).toArray(CompletableFuture<?>[]::new));
        CompletableFuture<?> unusedResult = stopped.thenRun(callback);
        afterStop.run();
    }

    private static CompletableFuture<Boolean> stop(Lifecycle part) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        if (!part.isRunning()) {
            end.complete(true);
        } else if (part instanceof SmartLifecycle smart) {
            smart.stop(() -> end.complete(true));
        } else {
            part.stop();
            end.complete(true);
        }
        return end;
    }

    /** {@return whether each part has reported the end of its stop} */
    boolean hasStopped() {
        return stopped.isDone();
    }

    @Override
    public void start() {
        isRunning = true;
        parts.stream().filter(part -> !part.isRunning()).forEach(Lifecycle::start);
    }
}
