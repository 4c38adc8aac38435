package io.embeddedcluster.internal.agent;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

/** The rewritten sockets and selectors of the JDK call these methods. Threading: any thread. */
public final class SocketHooks {

    /** A thread that waits for one socket notices a jump after at most this real time. */
    private static final long SLICE_MILLIS = 4;

    private SocketHooks() {}

    /** The thread is about to select; a negative timeout means no limit. */
    public static void selectsFor(long timeoutMillis) {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter != null) {
            waiter.selectNanos = nanos(timeoutMillis);
        }
    }

    private static long nanos(long timeoutMillis) {
        return timeoutMillis < 0 ? Wait.ENDLESS : TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    /** The selector has given its keys to the operating system, and is about to block. */
    public static void selecting(Selector selector) {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter != null) {
            waiter.begin(new Wait.Select(selector, waiter.selectNanos));
        }
    }

    /** A virtual thread is about to park until a socket has one of these events. */
    public static void awaiting(int descriptor, int events) {
        Waiter waiter = Waiter.of(Thread.currentThread());
        if (waiter != null) {
            waiter.begin(new Wait.OnSocket(JdkInternals.descriptor(descriptor), events, Wait.ENDLESS));
        }
    }

    /** A virtual thread is about to park until its selector has an event. */
    public static void awaiting(int descriptor) {
        awaiting(descriptor, JdkInternals.READABLE);
    }

    /** The wait of {@link #selecting} or {@link #awaiting} is over. */
    public static void awake() {
        Waiter waiter = Waiter.of(Thread.currentThread());
        if (waiter != null) {
            waiter.end();
        }
    }

    /** Replaces the JDK's wait for one socket; a negative timeout means no limit. */
    public static int poll(FileDescriptor socket, int events, long timeoutMillis) throws IOException {
        Waiter waiter = Waiter.ofPlatformThread();
        if (waiter == null || timeoutMillis == 0) {
            return JdkInternals.poll(socket, events, timeoutMillis);
        }
        // The JDK asks the clock after each return, and polls again.
        waiter.begin(new Wait.OnSocket(socket, events, nanos(timeoutMillis)));
        try {
            return JdkInternals.poll(socket, events, Math.min(timeoutMillis, SLICE_MILLIS));
        } finally {
            waiter.end();
        }
    }

    /** Replaces the JDK's call that accepts a connection. */
    public static int accept(FileDescriptor listener, FileDescriptor socket, InetSocketAddress[] client)
            throws IOException {
        reading(listener);
        int result = JdkInternals.accept(listener, socket, client);
        if (result > 0) {
            Endpoint.of(socket).join(client[0].getPort(), JdkInternals.localPort(socket), false);
        }
        return result;
    }

    /** A socket has begun to connect. */
    public static void connected(FileDescriptor socket, InetAddress server, int port) throws IOException {
        Endpoint.of(socket).connect(JdkInternals.localPort(socket), new InetSocketAddress(server, port));
    }

    /** A socket has begun to connect to a path. */
    public static void connected(FileDescriptor socket) {
        Endpoint.of(socket).isConnected = true;
    }

    /** A socket is about to change its mode. */
    public static void configuring(FileDescriptor socket, boolean isBlocking) {
        Endpoint.of(socket).isBlocking = isBlocking;
    }

    /** The thread is about to read. A blocking socket waits here, because the agent cannot see a wait inside of the read. */
    public static void reading(FileDescriptor socket) throws IOException {
        if (Endpoint.of(socket).isBlocking) {
            int unusedEvents = poll(socket, JdkInternals.READABLE, -1);
        }
    }

    /** A read has returned this number of bytes, or a negative code. */
    public static void read(long byteCount, FileDescriptor socket) {
        if (byteCount > 0) {
            Endpoint.addRead(socket, byteCount);
        }
    }

    /** A write has returned this number of bytes, or a negative code. */
    public static void wrote(long byteCount, FileDescriptor socket) {
        if (byteCount > 0) {
            Endpoint.addWritten(socket, byteCount);
        }
    }

    /** A socket is about to close. */
    public static void closing(FileDescriptor socket) {
        Endpoint.of(socket).close();
    }
}
