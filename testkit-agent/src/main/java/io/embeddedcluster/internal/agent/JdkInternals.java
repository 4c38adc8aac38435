package io.embeddedcluster.internal.agent;

import static java.lang.invoke.MethodType.methodType;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/** All private parts of the JDK that the agent calls. If a JDK lacks one of them, the agent leaves the clock as it is. Threading: any thread. */
final class JdkInternals {

    /** The event of a socket that has data, its end, or a new connection. */
    static final int READABLE;

    private static final MethodHandle POLL;
    private static final MethodHandle ACCEPT;
    private static final MethodHandle LOCAL_PORT;
    private static final MethodHandle NEW_DESCRIPTOR;
    private static final MethodHandle DESCRIPTOR_OF_KEY;
    private static final MethodHandle EVENTS_OF_KEY;
    private static final MethodHandle WAKE;
    private static final MethodHandle CLEAR_WAKE;
    private static final VarHandle NUMBER;
    private static final VarHandle INTERRUPTED;

    private static final ClassValue<VarHandle> WAKEUP_FLAGS = new ClassValue<>() {
        @Override
        protected VarHandle computeValue(Class<?> selector) {
            try {
                return inside(selector).findVarHandle(selector, "interruptTriggered", boolean.class);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("unknown selector " + selector, e);
            }
        }
    };

    static {
        try {
            Class<?> net = Class.forName("sun.nio.ch.Net");
            Class<?> files = Class.forName("sun.nio.ch.IOUtil");
            Class<?> key = Class.forName("sun.nio.ch.SelectionKeyImpl");
            Class<?> descriptor = FileDescriptor.class;
            READABLE = net.getField("POLLIN").getShort(null);
            POLL = inside(net).findStatic(net, "poll", methodType(int.class, descriptor, int.class, long.class));
            ACCEPT = inside(net)
                    .findStatic(
                            net, "accept", methodType(int.class, descriptor, descriptor, InetSocketAddress[].class));
            LOCAL_PORT = inside(net).findStatic(net, "localPort", methodType(int.class, descriptor));
            NEW_DESCRIPTOR = inside(files).findStatic(files, "newFD", methodType(descriptor, int.class));
            DESCRIPTOR_OF_KEY = inside(key)
                    .findVirtual(key, "getFD", methodType(descriptor))
                    .asType(methodType(descriptor, SelectionKey.class));
            EVENTS_OF_KEY = inside(key)
                    .findVirtual(key, "registeredEvents", methodType(int.class))
                    .asType(methodType(int.class, SelectionKey.class));
            WAKE = inside(Thread.class).findVirtual(Thread.class, "interrupt0", methodType(void.class));
            CLEAR_WAKE = inside(Thread.class).findStatic(Thread.class, "clearInterruptEvent", methodType(void.class));
            NUMBER = inside(descriptor).findVarHandle(descriptor, "fd", int.class);
            INTERRUPTED = inside(Thread.class).findVarHandle(Thread.class, "interrupted", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(String.valueOf(e.getMessage()).replaceFirst("^no such \\w+: ", ""), e);
        }
    }

    private JdkInternals() {}

    private static MethodHandles.Lookup inside(Class<?> type) throws IllegalAccessException {
        return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
    }

    /**
     * Finds all parts now, because a hook must not be the first user.
     *
     * @throws LinkageError whose message is the missing part
     */
    static void link() {
        var _ = number(FileDescriptor.in);
        setInterrupted(Thread.currentThread(), false);
    }

    static int number(FileDescriptor descriptor) {
        return (int) NUMBER.get(descriptor);
    }

    static FileDescriptor descriptor(int number) {
        try {
            return (FileDescriptor) NEW_DESCRIPTOR.invokeExact(number);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static FileDescriptor descriptor(SelectionKey key) {
        try {
            return (FileDescriptor) DESCRIPTOR_OF_KEY.invokeExact(key);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** {@return the events for which the operating system watches this key} */
    static int events(SelectionKey key) {
        try {
            return (int) EVENTS_OF_KEY.invokeExact(key);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static boolean isWokenUp(Selector selector) {
        return (boolean) WAKEUP_FLAGS.get(selector.getClass()).getVolatile(selector);
    }

    /**
     * Returns the events that have come; 0 if no event has come.
     *
     * @param timeoutMillis real time; negative for no limit
     */
    static int poll(FileDescriptor socket, int events, long timeoutMillis) throws IOException {
        try {
            return (int) POLL.invokeExact(socket, events, timeoutMillis);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static int accept(FileDescriptor listener, FileDescriptor socket, InetSocketAddress[] client) throws IOException {
        try {
            return (int) ACCEPT.invokeExact(listener, socket, client);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static int localPort(FileDescriptor socket) throws IOException {
        try {
            return (int) LOCAL_PORT.invokeExact(socket);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static void setInterrupted(Thread thread, boolean isInterrupted) {
        INTERRUPTED.setVolatile(thread, isInterrupted);
    }

    /** Ends {@link Object#wait} of one thread, as an interrupt does. The thread sees a timeout, because its flag stays as it is. */
    static void wake(Thread thread) {
        try {
            WAKE.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Resets the event that {@link #wake} has set for the present thread on Windows. */
    static void clearWake() {
        try {
            CLEAR_WAKE.invokeExact();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Throwable problem) {
        if (problem instanceof Error error) {
            throw error;
        }
        return problem instanceof RuntimeException known ? known : new IllegalStateException(problem);
    }
}
