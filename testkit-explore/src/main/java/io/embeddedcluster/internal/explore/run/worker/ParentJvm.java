package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.jvm.SkippedTime;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * The test's JVM, as a worker sees it. The clock of the worker jumps only between an order and its answer. The waits of this class have no deadline,
 * because the worker ends with its standard input.
 *
 * <p>Threading: one thread takes the orders; any thread can ask.
 */
public final class ParentJvm {

    /** The time for the shutdown hooks of a worker. */
    static final Duration HOOK_LIMIT = Duration.ofSeconds(3);

    private final OutputStream pipe = new FileOutputStream(FileDescriptor.out);
    private final BlockingQueue<Serializable> orders = new ArrayBlockingQueue<>(1);
    private final BlockingQueue<Serializable> replies = new ArrayBlockingQueue<>(1);
    private boolean isWorking;

    /** Takes the standard input away from the application. */
    public ParentJvm() {
        InputStream input = System.in;
        System.setIn(InputStream.nullInputStream());
        Runtime.getRuntime().addShutdownHook(new Thread(ParentJvm::limitShutdown, "embedded-cluster-shutdown"));
        Thread reader = new Thread(() -> read(input), "embedded-cluster-orders");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(InputStream input) {
        SkippedTime.ignoreThisThread();
        Messages messages = new Messages();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                messages.read(line, other -> {}, this::receive);
            }
        } catch (IOException | RuntimeException problem) {
            System.err.println("the worker cannot read its orders: " + problem);
        }
        System.exit(0);
    }

    private void receive(Serializable message) {
        if (message instanceof Messages.Aside reply) {
            replies.add(reply.content());
        } else {
            orders.add(message);
        }
    }

    /** Ends the children of the worker, and the worker itself if another shutdown hook hangs. */
    private static void limitShutdown() {
        SkippedTime.allow(false);
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Thread limit = new Thread(() -> {
            long endNanos = System.nanoTime() + HOOK_LIMIT.toNanos();
            while (endNanos - System.nanoTime() > 0) {
                LockSupport.parkNanos(endNanos - System.nanoTime());
            }
            Runtime.getRuntime().halt(1);
        });
        limit.setDaemon(true);
        limit.start();
    }

    /** {@return whether the next order waits} */
    public boolean hasOrder() {
        return !orders.isEmpty();
    }

    /** Waits for the next order. */
    public Serializable nextOrder() {
        Serializable order = take(orders);
        setWorking(true);
        return order;
    }

    /** Ends the present order. */
    public void answer(Serializable answer) {
        setWorking(false);
        send(answer);
    }

    private synchronized void setWorking(boolean works) {
        isWorking = works;
        SkippedTime.allow(works);
    }

    /** {@return the reply of the test's JVM} */
    public synchronized Serializable ask(Serializable question) {
        SkippedTime.allow(false);
        send(new Messages.Aside(question));
        Serializable reply = take(replies);
        SkippedTime.allow(isWorking);
        return reply;
    }

    private void send(Serializable message) {
        try {
            Messages.write(message, pipe);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A run can leave an interrupt behind, which belongs to no later run. */
    private static Serializable take(BlockingQueue<Serializable> messages) {
        while (true) {
            try {
                return messages.take();
            } catch (InterruptedException ofEarlierRun) {
                // The message still comes.
            }
        }
    }
}
