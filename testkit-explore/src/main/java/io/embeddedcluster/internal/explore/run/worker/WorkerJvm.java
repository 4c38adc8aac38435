package io.embeddedcluster.internal.explore.run.worker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/** One worker, as the test's JVM sees it. Threading: one order at a time, from any thread. */
public final class WorkerJvm {

    /** With {@code -XX:+ExitOnOutOfMemoryError}, a JVM prints this text and ends. */
    private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError";

    private static final int MOST_OUTPUT_LINES = 200;
    private static final Duration END_LIMIT = ParentJvm.HOOK_LIMIT.plusSeconds(2);

    /** A child of the worker can keep the pipe open. So the last output of a worker gets only this time. */
    private static final Duration LAST_OUTPUT_LIMIT = Duration.ofSeconds(1);

    private final WorkerCommand command;
    private final Process process;
    private final Deque<String> output = new ArrayDeque<>();
    private final CompletableFuture<Boolean> endOfOutput = new CompletableFuture<>();
    private volatile CompletableFuture<Serializable> answer = new CompletableFuture<>();
    private volatile UnaryOperator<Serializable> replies = question -> "";

    WorkerJvm(WorkerCommand command, Process process) {
        this.command = command;
        this.process = process;
        Thread reader = new Thread(this::read, "embedded-cluster-worker-" + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    /** {@return how the worker was started} */
    public WorkerCommand command() {
        return command;
    }

    /** {@return whether the worker has had no order yet} */
    public boolean isNew() {
        return !answer.isDone();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    private void read() {
        Messages messages = new Messages();
        try (BufferedReader pipe = process.inputReader(Charset.defaultCharset())) {
            for (String line = pipe.readLine(); line != null; line = pipe.readLine()) {
                messages.read(line, this::addOutput, this::receive);
            }
        } catch (IOException | RuntimeException problem) {
            answer.completeExceptionally(problem);
        } finally {
            endOfOutput.complete(true);
        }
    }

    private void receive(Serializable message) {
        if (message instanceof Messages.Aside question) {
            send(new Messages.Aside(replies.apply(question.content())));
        } else {
            answer.complete(message);
        }
    }

    private void send(Serializable message) {
        try {
            Messages.write(message, process.getOutputStream());
        } catch (IOException hasEnded) {
            // The wait for the answer notices the end of the worker.
        }
    }

    private void addOutput(String line) {
        synchronized (output) {
            output.add(line);
            if (output.size() > MOST_OUTPUT_LINES) {
                output.remove();
            }
        }
    }

    /** {@return the last lines that the worker has printed since its last order} */
    public List<String> output() {
        synchronized (output) {
            return List.copyOf(output);
        }
    }

    /**
     * Gives an order, and returns the answer.
     *
     * @param questions replies to what the worker asks meanwhile
     * @throws WorkerLostException if there is no answer; the worker has ended then
     */
    public Serializable order(Serializable order, UnaryOperator<Serializable> questions, Duration limit)
            throws WorkerLostException {
        synchronized (output) {
            output.clear();
        }
        replies = questions;
        CompletableFuture<Serializable> next = new CompletableFuture<>();
        answer = next;
        send(order);
        try {
            if (!await(CompletableFuture.anyOf(next, process.onExit()), limit)) {
                throw lost("its worker has not answered within " + limit.toSeconds() + " s");
            }
            if (!next.isDone()) {
                boolean unusedIsComplete = await(endOfOutput, LAST_OUTPUT_LIMIT);
            }
            if (next.isDone()) {
                return next.get();
            }
        } catch (ExecutionException e) {
            throw lost("the answer of its worker cannot be read: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw lost("the test was interrupted");
        }
        throw lost(
                output().stream().anyMatch(line -> line.contains(OUT_OF_MEMORY))
                        ? "its worker has run out of memory"
                        : "its worker has ended with status " + process.exitValue());
    }

    private static boolean await(CompletableFuture<?> end, Duration limit)
            throws InterruptedException, ExecutionException {
        try {
            end.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException isLate) {
            return false;
        }
    }

    private WorkerLostException lost(String reason) {
        kill();
        return new WorkerLostException(reason);
    }

    /** Asks the worker to end. It runs its shutdown hooks first, because JaCoCo writes its file there. */
    void beginToEnd() {
        try {
            process.getOutputStream().close();
        } catch (IOException hasEnded) {
            // The worker needs no more orders.
        }
    }

    /** Returns when the worker has ended. */
    void awaitEnd() {
        try {
            boolean unusedHasEnded = process.waitFor(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
    }

    private void kill() {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            process.onExit()
                    .completeOnTimeout(process, END_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        beginToEnd();
    }
}
