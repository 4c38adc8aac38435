package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.MessageStep;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One run of a broker. It passes the broker's reports on, until the test can no longer see the broker.
 *
 * <p>Threading: {@link #boot}, {@link #stop} and {@link #stopWithImage} run on the thread of the store; any thread may call the other methods.
 */
final class BrokerLife implements BrokerListener {

    private final LibraryLoader loader;
    private final BrokerSpec spec;
    private final BrokerListener listener;

    private volatile @Nullable Broker broker;
    private volatile State state = State.STARTING;
    private volatile boolean isEnding;
    private volatile boolean isUnseen;

    BrokerLife(LibraryLoader loader, BrokerSpec spec, BrokerListener listener) {
        this.loader = loader;
        this.spec = spec;
        this.listener = listener;
    }

    void boot(Path folder) {
        if (isEnding) {
            return;
        }
        try {
            if (state == State.READY) {
                waiting(false);
            }
            Files.createDirectories(folder);
            Broker made = loader.newBroker(spec, folder, this);
            broker = made;
            made.start();
        } catch (Exception | Error e) {
            failed(e instanceof InvocationTargetException ? Objects.requireNonNullElse(e.getCause(), e) : e);
        }
    }

    /** {@return the broker, while it serves clients} */
    Optional<Broker> active() {
        return !isEnding && state == State.ACTIVE ? Optional.ofNullable(broker) : Optional.empty();
    }

    /** From now on, the listener gets only the steps of messages, which may still reach the disk. */
    void end(boolean isKill) {
        isEnding = true;
        Broker present = broker;
        if (isKill && present != null) {
            present.freeze();
        }
    }

    void stop() throws Exception {
        Broker present = broker;
        broker = null;
        try {
            if (present != null) {
                present.stop();
            }
        } finally {
            isUnseen = true;
        }
    }

    /** Stops the broker, and then undoes all that it has written since the kill. */
    void stopWithImage(Path folder) throws Exception {
        Broker present = broker;
        if (present == null) {
            return;
        }
        Path image = Path.of(folder + "-image");
        try {
            present.hold(() -> {
                Folders.copyAtOneMoment(folder, image);
                isUnseen = true;
            });
        } finally {
            stop();
        }
        Folders.delete(folder.toFile());
        Files.move(image, folder);
    }

    @Override
    public void activated(int port) {
        enter(State.ACTIVE, () -> listener.activated(port));
    }

    @Override
    public void waiting(boolean canTakeOver) {
        enter(canTakeOver ? State.READY : State.STARTING, () -> listener.waiting(canTakeOver));
    }

    @Override
    public void failed(Throwable reason) {
        enter(
                State.FAILED,
                () -> listener.failed(reason instanceof LinkageError misfit ? loader.explain(misfit) : reason));
    }

    private synchronized void enter(State next, Runnable report) {
        if (!isEnding && state != State.FAILED) {
            state = next;
            report.run();
        }
    }

    @Override
    public void step(MessageStep step) {
        if (!isUnseen) {
            listener.step(step);
        }
    }

    @Override
    public void prepared(String xid, List<MessageStep> steps) {
        if (!isUnseen) {
            listener.prepared(xid, steps);
        }
    }

    @Override
    public List<MessageStep> recovered(String xid) {
        return listener.recovered(xid);
    }

    @Override
    public void deleted(QueueName queue) {
        if (!isUnseen) {
            listener.deleted(queue);
        }
    }

    private enum State {
        STARTING,
        READY,
        ACTIVE,
        FAILED
    }
}
