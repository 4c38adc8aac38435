package io.embeddedcluster.jms.internal.artemis;

import io.embeddedcluster.jms.internal.bridge.Bodies;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.remoting.server.RemotingService;
import org.apache.activemq.artemis.core.server.ActivateCallback;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.NodeManager;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.cluster.BackupManager;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.core.server.impl.FileLockNodeManager;
import org.apache.activemq.artemis.spi.core.remoting.Acceptor;
import org.apache.activemq.artemis.utils.FutureLatch;
import org.apache.activemq.artemis.utils.collections.LinkedListIterator;

// Reference operating-systems#warnings-of-the-jvm: a use of `sun.misc.Unsafe` | Netty, as a part of the Artemis broker
// | `--sun-misc-unsafe-memory-access=allow`
/** The library's server. It holds no lock on a file, because Windows could not copy such a file. Threading: any thread. */
final class ArtemisServer extends ActiveMQServerImpl {

    /** The library's flush has the same limit. A broker that stops runs no further task. */
    private static final long ARRIVAL_LIMIT_MILLIS = 10_000;

    private final StepPlugin steps;

    ArtemisServer(Configuration configuration, Logins logins, BrokerListener listener) {
        super(configuration, logins);
        steps = new StepPlugin(this, listener);
        registerBrokerPlugin(steps);
        registerActivateCallback(new ActivateCallback() {
            @Override
            public void activated() {
                steps.followRecovered();
            }
        });
    }

    /** {@return the messages that no consumer has finished, oldest first} */
    List<StoredMessage> messages(Queue queue) {
        Map<Long, StoredMessage> byId = new TreeMap<>();
        Bodies bodies = new Bodies();
        visit(
                queue,
                reference -> byId.computeIfAbsent(reference.getMessageID(), _ -> {
                    StoredMessage message = ArtemisMessages.read(reference.getMessage(), queue);
                    if (!bodies.take(message)) {
                        throw Bodies.tooMany(ArtemisMessages.name(queue));
                    }
                    return message;
                }));
        return List.copyOf(byId.values());
    }

    Set<String> ids(Queue queue) {
        Set<String> ids = new HashSet<>();
        visit(queue, reference -> ids.add(String.valueOf(reference.getMessageID())));
        return ids;
    }

    /** Visits each message that no consumer has finished at least once. */
    private void visit(Queue queue, Consumer<MessageReference> add) {
        Runnable addHeld = () -> {
            for (var consumer : queue.getConsumers()) {
                // During an acknowledgement, which has this lock, neither the consumer nor the transaction lists the
                // message.
                synchronized (consumer) {
                    consumer.getDeliveringMessages().forEach(add);
                }
            }
            steps.inTransactions(queue).forEach(add);
        };
        // A message can move meanwhile: from the schedule or a consumer into the queue, and from there to a consumer.
        addHeld.run();
        queue.getScheduledMessages().forEach(add);
        awaitArrivals(queue);
        try (LinkedListIterator<MessageReference> ready = queue.browserIterator()) {
            ready.forEachRemaining(add);
        }
        addHeld.run();
    }

    /** A confirmed message enters its queue in a task. The library's flush alone does not wait for a task that has no thread yet. */
    private static void awaitArrivals(Queue queue) {
        FutureLatch earlierTasks = new FutureLatch();
        queue.getExecutor().execute(earlierTasks);
        earlierTasks.await(ARRIVAL_LIMIT_MILLIS);
        queue.flushExecutor();
    }

    /** {@return the port at which the server serves clients now} */
    OptionalInt port() {
        RemotingService remoting = getRemotingService();
        Acceptor acceptor = remoting == null ? null : remoting.getAcceptor(ArtemisConfiguration.ACCEPTOR);
        return acceptor != null && getState() == SERVER_STATE.STARTED && isActive() && acceptor.isStarted()
                ? OptionalInt.of(acceptor.getActualPort())
                : OptionalInt.empty();
    }

    /** {@return whether the server is a backup that has all data, and of which clients can know} */
    boolean canTakeOver() {
        BackupManager backup = getBackupManager();
        return getState() == SERVER_STATE.STARTED
                && backup != null
                && getHAPolicy().isBackup()
                && isReplicaSync()
                && backup.isBackupAnnounced();
    }

    /**
     * A backup marks itself as started on its activation thread, which can run after a stop. The server would then never count as stopped.
     * The library ends the activation quietly after this exception.
     */
    @Override
    public void setState(SERVER_STATE state) {
        if (getState() == SERVER_STATE.STOPPING || getState() == SERVER_STATE.STOPPED) {
            throw new IllegalStateException("the broker stops");
        }
        super.setState(state);
    }

    @Override
    protected NodeManager createNodeManager(File folder, boolean isBackup) {
        return new FileLockNodeManager(folder, isBackup) {
            @Override
            public ActivateCallback startPrimaryNode() {
                return new ActivateCallback() {};
            }

            @Override
            public void pausePrimaryServer() {}
        };
    }
}
