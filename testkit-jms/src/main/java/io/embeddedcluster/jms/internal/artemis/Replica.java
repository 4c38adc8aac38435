package io.embeddedcluster.jms.internal.artemis;

import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.artemis.core.server.ActiveMQServer.SERVER_STATE;
import org.apache.activemq.artemis.lockmanager.UnavailableStateException;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one broker of a pair, and reports its role. Artemis stops when it loses the lock, and gives up in some races of an activation.
 * The supervisor then starts a new server on the same data, as systemd or Kubernetes would.
 *
 * <p>Threading: a thread of its own starts and stops the servers.
 */
final class Replica {

    private static final long POLL_MILLIS = 10;

    // Reference jms#differences-from-production: an active Artemis broker that loses its pair's lock | stops, and a
    // supervisor may restart it | starts again after 300 ms
    /** A backup also starts again by itself, and the supervisor leaves this time for it. */
    private static final long RESTART_DELAY_MILLIS = 300;

    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    /** The library creates {@link LinkedLock} and {@link PartnerConnector} by name, so they find their replica here. */
    private static final Map<Integer, Replica> BY_PARTNER_PORT = new ConcurrentHashMap<>();

    private final BrokerSpec.Pair pair;
    private final Callable<ArtemisServer> servers;
    private final BrokerListener listener;
    private final Thread supervisor;
    private final CountDownLatch ending = new CountDownLatch(1);
    private volatile @Nullable Thread activation;
    private volatile boolean isKilled;
    private Role reported = Role.COPYING;

    Replica(String name, BrokerSpec.Pair pair, Callable<ArtemisServer> servers, BrokerListener listener) {
        this.pair = pair;
        this.servers = servers;
        this.listener = listener;
        this.supervisor = new Thread(this::supervise, "artemis-" + name);
    }

    /** {@return the replica whose partner advertises this port} */
    static Optional<Replica> partnerOf(int advertisedPort) {
        return Optional.ofNullable(BY_PARTNER_PORT.get(advertisedPort));
    }

    BrokerSpec.Pair pair() {
        return pair;
    }

    boolean isEnding() {
        return ending.getCount() == 0;
    }

    /** {@return whether the broker stops, and can confirm nothing to a client any more} */
    boolean needsNoAnswers() {
        return isEnding() && (isKilled || !pair.lock().isHeld());
    }

    /** Notes the thread that waits for the lock, or copies the partner. */
    void activatesOn(Thread thread) {
        activation = thread;
    }

    void start() {
        BY_PARTNER_PORT.put(pair.partnerAdvertisedPort(), this);
        listener.waiting(false);
        supervisor.setDaemon(true);
        supervisor.start();
    }

    private void supervise() {
        try {
            while (!isEnding()) {
                ArtemisServer server = servers.call();
                server.registerActivationFailureListener(this::activationFailed);
                try {
                    activation = null;
                    server.start();
                    watch(server);
                } finally {
                    report(Role.COPYING);
                    stop(server);
                }
            }
        } catch (Exception | LinkageError | AssertionError e) {
            if (!isEnding()) {
                listener.failed(e);
            }
        }
    }

    private void activationFailed(Exception reason) {
        if (!isEnding() && !(reason instanceof UnavailableStateException)) {
            listener.failed(reason);
        }
    }

    /** Returns when the server has given up, or must stop. */
    private void watch(ArtemisServer server) throws InterruptedException {
        long idleMillis = 0;
        do {
            OptionalInt port = pair.lock().isHeld() ? server.port() : OptionalInt.empty();
            report(new Role(port, port.isEmpty() && server.canTakeOver()));
            idleMillis = port.isEmpty() && !isActivating(server) ? idleMillis + POLL_MILLIS : 0;
        } while (idleMillis < RESTART_DELAY_MILLIS && !ending.await(POLL_MILLIS, TimeUnit.MILLISECONDS));
    }

    private boolean isActivating(ArtemisServer server) {
        // The library holds this monitor while it restarts a backup, which can take seconds in a split.
        synchronized (server) {
            Thread thread = activation;
            // A primary activates within its start, and a backup later on a new thread.
            return (thread == null || thread.equals(supervisor))
                    ? server.getHAPolicy().isBackup()
                    : thread.isAlive();
        }
    }

    private void report(Role role) {
        // Not the equals of the record: its code in the JDK would keep the class loader of the library.
        if (!role.port().equals(reported.port()) || role.canTakeOver() != reported.canTakeOver()) {
            reported = role;
            role.port().ifPresentOrElse(listener::activated, () -> listener.waiting(role.canTakeOver()));
        }
    }

    private static void stop(ArtemisServer server) throws Exception {
        server.stop();
        // The call returns at once if a thread of the library is stopping the server.
        long startNanos = System.nanoTime();
        while (server.getState() != SERVER_STATE.STOPPED) {
            if (System.nanoTime() - startNanos > STOP_LIMIT.toNanos()) {
                throw new IllegalStateException("Artemis has not stopped within " + STOP_LIMIT.toSeconds() + " s");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Stops the server, and waits for its end. */
    void stop(boolean killed) throws InterruptedException {
        isKilled = killed;
        ending.countDown();
        supervisor.join(STOP_LIMIT.toMillis());
        BY_PARTNER_PORT.remove(pair.partnerAdvertisedPort(), this);
        if (supervisor.isAlive()) {
            throw new IllegalStateException("Artemis has not stopped within " + STOP_LIMIT.toSeconds() + " s");
        }
    }

    /** A broker is active if it has a port. */
    private record Role(OptionalInt port, boolean canTakeOver) {
        static final Role COPYING = new Role(OptionalInt.empty(), false);
    }
}
