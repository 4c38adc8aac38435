package io.embeddedcluster.internal.agent;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One socket of this JVM. If the other end is in this JVM too, the counts of both ends show the bytes that are on their way. Otherwise the other
 * process owes an answer from each write until the next read.
 *
 * <p>Threading: any thread.
 */
final class Endpoint {

    /** After bytes from another process, the rest of its answer gets this real time to come. */
    private static final long REST_OF_ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** By the number of the descriptor. */
    private static final Map<Integer, Endpoint> OPEN = new ConcurrentHashMap<>();

    /** The ends whose other end has not come yet, by the ports of the connection. */
    private static final Map<Integer, Endpoint> SINGLE = new HashMap<>();

    /** The ports of the servers in other processes that no other JVM uses. */
    static final Set<Integer> OWN_SERVERS = ConcurrentHashMap.newKeySet();

    static final Set<Reader> READERS = ConcurrentHashMap.newKeySet();

    private static final Set<InetSocketAddress> OTHER_SERVERS = ConcurrentHashMap.newKeySet();

    /** Whether any server in another process has answered, also an own server. */
    static final AtomicBoolean HAS_OTHER_CLOCK = new AtomicBoolean();

    volatile boolean isBlocking = true;

    /** The JDK reads and writes a pipe as it does a socket, but no process answers a pipe. */
    volatile boolean isConnected;

    private final FileDescriptor descriptor;
    private final AtomicLong readBytes = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();
    private volatile @Nullable Endpoint peer;
    private volatile @Nullable InetSocketAddress server;
    private volatile int ports;
    private volatile boolean isClient;
    private volatile boolean isClosed;
    private volatile boolean isAnswerDue;
    private volatile long lastReadRealNanos = System.nanoTime() - REST_OF_ANSWER_NANOS;

    /**
     * A link that reads the answers of the server at a port.
     *
     * @param greets whether the server speaks before its client
     */
    record Reader(int port, boolean greets, BooleanSupplier expectsBytes) {}

    private Endpoint(FileDescriptor descriptor) {
        this.descriptor = descriptor;
    }

    static Endpoint of(FileDescriptor descriptor) {
        Endpoint known = findSame(descriptor);
        if (known != null) {
            return known;
        }
        Endpoint made = new Endpoint(descriptor);
        OPEN.put(JdkInternals.number(descriptor), made);
        return made;
    }

    /** The operating system gives the number of a closed socket to the next socket. */
    private static @Nullable Endpoint findSame(FileDescriptor descriptor) {
        Endpoint known = find(descriptor);
        return known != null && known.descriptor.equals(descriptor) ? known : null;
    }

    private static @Nullable Endpoint find(FileDescriptor descriptor) {
        return OPEN.get(JdkInternals.number(descriptor));
    }

    /** {@return whether a socket has one of these events, or will have it without any thread's help} */
    static boolean hasInput(FileDescriptor descriptor, int events) {
        Endpoint known = find(descriptor);
        if (known != null
                && (((events & JdkInternals.READABLE) != 0 && known.isInputOnItsWay())
                        || ((events & ~JdkInternals.READABLE) != 0 && known.isRoomOnItsWay()))) {
            return true;
        }
        try {
            return JdkInternals.poll(descriptor, events, 0) != 0;
        } catch (IOException isClosed) {
            return true;
        }
    }

    private boolean isInputOnItsWay() {
        Endpoint other = peer;
        return other != null && (other.isClosed || other.writtenBytes.get() > readBytes.get());
    }

    /** The operating system frees the buffer of a writer only with the acknowledgement, which it can delay in real time. */
    private boolean isRoomOnItsWay() {
        Endpoint other = peer;
        return other == null || other.readBytes.get() >= writtenBytes.get();
    }

    /** {@return whether the socket is the client of a server in another process} */
    static boolean leadsToOtherProcess(FileDescriptor descriptor) {
        Endpoint known = find(descriptor);
        return known != null && known.isClient && known.peer == null;
    }

    static boolean doesOtherProcessOweAnswer() {
        long nowNanos = System.nanoTime();
        for (Endpoint end : OPEN.values()) {
            if (end.isConnected
                    && end.peer == null
                    && ((end.isAnswerDue && !end.isRefused() && !end.isUnusedByLink())
                            || (nowNanos - end.lastReadRealNanos < REST_OF_ANSWER_NANOS && !end.hasWholeAnswer()))) {
                return true;
            }
        }
        return false;
    }

    private int serverPort() {
        return Short.toUnsignedInt((short) ports);
    }

    /** All other clients of an own server wait in a blocking read, which stops the clock by itself. */
    private boolean hasWholeAnswer() {
        return OWN_SERVERS.contains(serverPort())
                && READERS.stream().anyMatch(reader -> reader.port() == serverPort())
                && READERS.stream().noneMatch(reader -> reader.expectsBytes().getAsBoolean());
    }

    /** A link connects at once, although a fault can hold the login of its client for minutes. */
    private boolean isUnusedByLink() {
        return writtenBytes.get() == 0
                && READERS.stream().anyMatch(reader -> reader.port() == serverPort() && !reader.greets());
    }

    /** The JDK closes the socket of a selector only at the next selection, and a client can sleep before this selection. */
    private boolean isRefused() {
        return writtenBytes.get() == 0 && hasInput(descriptor, JdkInternals.READABLE);
    }

    static Set<InetSocketAddress> takeOtherServers() {
        Set<InetSocketAddress> taken = new HashSet<>(OTHER_SERVERS);
        OTHER_SERVERS.removeAll(taken);
        return taken;
    }

    void connect(int clientPort, InetSocketAddress to) {
        server = to;
        join(clientPort, to.getPort(), true);
    }

    /** Finds the other end. Either end can come first, because a server can accept before the call of its client has returned. */
    void join(int clientPort, int serverPort, boolean isOfClient) {
        synchronized (SINGLE) {
            ports = clientPort << Short.SIZE | serverPort;
            isConnected = true;
            isClient = isOfClient;
            isAnswerDue = isOfClient;
            Endpoint other = SINGLE.remove(ports);
            if (other == null || other.isClient == isClient) {
                SINGLE.put(ports, this);
            } else {
                peer = other;
                other.peer = this;
            }
        }
    }

    /** On Windows, another thread can close a socket before its write has returned. Such a socket must not count as open again. */
    static void addWritten(FileDescriptor descriptor, long byteCount) {
        Endpoint open = findSame(descriptor);
        if (open != null) {
            open.writtenBytes.addAndGet(byteCount);
            open.isAnswerDue = true;
        }
    }

    static void addRead(FileDescriptor descriptor, long byteCount) {
        Endpoint open = findSame(descriptor);
        if (open != null) {
            open.readBytes.addAndGet(byteCount);
            if (open.peer == null) {
                open.lastReadRealNanos = System.nanoTime();
                open.isAnswerDue = false;
                InetSocketAddress server = open.server;
                if (server != null) {
                    HAS_OTHER_CLOCK.set(true);
                    if (!OWN_SERVERS.contains(server.getPort())) {
                        OTHER_SERVERS.add(server);
                    }
                }
            }
        }
    }

    void close() {
        isClosed = true;
        OPEN.remove(JdkInternals.number(descriptor), this);
        synchronized (SINGLE) {
            SINGLE.remove(ports, this);
        }
    }
}
