package io.embeddedcluster.jms.internal.artemis;

import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.bridge.QueueName;
import io.embeddedcluster.jms.internal.bridge.StoredMessage;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.remoting.impl.netty.SharedEventLoopGroup;
import org.apache.activemq.artemis.core.server.Queue;
import org.jspecify.annotations.Nullable;

/** One run of Artemis, alone or as one {@link Replica} of a pair. */
public final class ArtemisBroker implements Broker {

    private final BrokerSpec spec;
    private final Path folder;
    private final BrokerListener listener;
    private final Freezer freezer = new Freezer();
    private final Optional<Replica> replica;
    private volatile @Nullable ArtemisServer server;

    /** Makes a broker that has not started yet. */
    public ArtemisBroker(BrokerSpec spec, Path folder, BrokerListener listener) {
        this.spec = spec;
        this.folder = folder;
        this.listener = listener;
        this.replica = spec.pair().map(pair -> new Replica(spec.name(), pair, this::newServer, listener));
    }

    @Override
    public void start() throws Exception {
        if (replica.isPresent()) {
            replica.get().start();
            return;
        }
        ArtemisServer alone = newServer();
        alone.registerActivationFailureListener(listener::failed);
        alone.start();
        alone.port().ifPresent(listener::activated);
    }

    private ArtemisServer newServer() throws Exception {
        ArtemisServer created =
                new ArtemisServer(ArtemisConfiguration.of(spec, folder), new Logins(spec.logins()), listener);
        created.registerBrokerPlugin(freezer);
        created.registerIOCriticalErrorListener((reason, text, file) -> {
            // A stop interrupts the threads of a backup, and an interrupt closes their files.
            if (created.isActive()) {
                listener.failed(reason);
            }
        });
        server = created;
        return created;
    }

    private ArtemisServer server() {
        return Objects.requireNonNull(server);
    }

    @Override
    public Map<QueueName, QueueCounts> queues() {
        Map<QueueName, QueueCounts> queues = new LinkedHashMap<>();
        clientQueues()
                .forEach(queue -> queues.put(
                        ArtemisMessages.name(queue),
                        new QueueCounts(queue.getMessageCount(), queue.getConsumerCount(), queue.isDurable())));

        return queues;
    }

    private Stream<Queue> clientQueues() {
        return server().getPostOffice()
                .getAllBindings()
                .filter(QueueBinding.class::isInstance)
                .map(binding -> ((QueueBinding) binding).getQueue())
                .filter(ArtemisMessages::isForClients);
    }

    private Optional<Queue> find(QueueName name) {
        return clientQueues()
                .filter(queue -> ArtemisMessages.name(queue).equals(name))
                .findAny();
    }

    @Override
    public List<StoredMessage> messages(QueueName name) {
        return find(name).map(server()::messages).orElse(List.of());
    }

    @Override
    public Set<String> ids(QueueName name) {
        return find(name).map(server()::ids).orElse(Set.of());
    }

    @Override
    public void freeze() {
        freezer.freeze();
    }

    /** The broker falls silent without its clients, and the copy is repeated until then. */
    @Override
    public void hold(Runnable copy) {
        copy.run();
    }

    @Override
    public void stop() throws Exception {
        freezer.thaw();
        if (replica.isPresent()) {
            replica.get().stop(freezer.isKilled());
        } else if (server != null) {
            server().stop();
        }
    }

    @Override
    public void releaseSharedThreads() {
        ActiveMQClient.clearThreadPools();
        SharedEventLoopGroup.forceShutdown();
        // A primary that has stopped while its backup copied it still waits for the end of this copy.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("async-replication-thread"))
                .filter(thread -> getClass().getClassLoader().equals(thread.getContextClassLoader()))
                .forEach(Thread::interrupt);
    }
}
