package io.embeddedcluster.corpus;

import java.util.List;

/** The thread of an application. It repeats a step until it is closed, and then closes its clients. */
public final class Worker implements AutoCloseable {

    /** One round of work. */
    public interface Step {
        void run() throws Exception;
    }

    private final Thread thread;
    private volatile boolean isRunning = true;

    public Worker(Step step, AutoCloseable... clients) {
        thread = new Thread(
                () -> {
                    try {
                        repeat(step, List.of(clients));
                    } catch (RuntimeException e) {
                        throw e;
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                Disguise.present().threadName());
        thread.start();
    }

    private void repeat(Step step, List<AutoCloseable> clients) throws Exception {
        if (clients.isEmpty()) {
            while (isRunning) {
                step.run();
            }
        } else {
            AutoCloseable client = clients.get(0);
            try (client) {
                repeat(step, clients.subList(1, clients.size()));
            }
        }
    }

    @Override
    public void close() {
        isRunning = false;
        try {
            thread.join();
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
