package io.embeddedcluster.internal.agent;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets guards refuse a connection before its first byte. Threading: any thread. */
public final class Fence {

    /** The socket of Netty's native transports. Libraries such as gRPC carry a copy in a package of their own. */
    private static final String NATIVE_SOCKET = "netty/channel/unix/Socket";

    private static final String DISPATCHER = "sun/nio/ch/SocketDispatcher";

    /** As in {@link Agent#guardConnections}. */
    static final Set<BiFunction<InetSocketAddress, Integer, Optional<String>>> GUARDS = ConcurrentHashMap.newKeySet();

    private static volatile boolean isUsed;
    private static volatile boolean seesWrites;
    private static volatile boolean seesConnects;

    /** Only an attached agent needs these private methods of the JDK. */
    private static final class Addresses {
        static final MethodHandle LOCAL = find("localAddress");
        static final MethodHandle REMOTE = find("remoteAddress");

        private static MethodHandle find(String name) {
            try {
                Class<?> net = Class.forName(Detours.NET.replace('/', '.'));
                return MethodHandles.privateLookupIn(net, MethodHandles.lookup())
                        .findStatic(net, name, MethodType.methodType(InetSocketAddress.class, FileDescriptor.class));
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the JDK lacks Net." + name, e);
            }
        }

        /** Throws if the JDK lacks a method. A hook must not be the first user. */
        static void link() {}
    }

    private Fence() {}

    /**
     * Begins to hook the classes that the JVM loads or transforms from now on.
     *
     * @param hasOpenConnections whether connections can be older than the hooks
     * @return false if this has begun before
     */
    static boolean use(boolean hasOpenConnections) {
        if (isUsed) {
            return false;
        }
        if (hasOpenConnections) {
            Addresses.link();
        }
        seesWrites = hasOpenConnections;
        isUsed = true;
        return true;
    }

    /** {@return whether the hook has found its place in the JDK} */
    static boolean seesConnects() {
        return seesConnects;
    }

    // Reference exploration#connections-that-the-testkit-cannot-refuse: from native code other than Netty's, through a
    // Unix socket, or over UDP | It neither refuses nor notices the connection
    /** @param type the internal name of a class */
    static boolean concerns(String type) {
        return isUsed
                && (type.equals(Detours.NET)
                        || type.endsWith(NATIVE_SOCKET)
                        || (seesWrites && type.equals(DISPATCHER)));
    }

    /**
     * Returns a visitor that begins a connect or a write with its hook.
     *
     * @param method the name with the descriptor
     */
    static MethodVisitor hook(MethodVisitor next, String type, String method) {
        if (!concerns(type)) {
            return next;
        } else if (type.equals(Detours.NET) && method.equals(Detours.CONNECT)) {
            seesConnects = true;
            return beginWith(next, "connecting", "(Ljava/net/InetAddress;I)V", Detours.SLOT_OF_HOST);
        } else if (type.endsWith(NATIVE_SOCKET) && method.equals("connect(Ljava/net/SocketAddress;)Z")) {
            return beginWith(next, "connecting", "(Ljava/net/SocketAddress;)V", 1);
        } else if (type.equals(DISPATCHER) && (method.startsWith("write(") || method.startsWith("writev("))) {
            return beginWith(next, "writing", "(Ljava/io/FileDescriptor;)V", 1);
        }
        return next;
    }

    /** @param firstSlot of the arguments that the hook gets */
    private static MethodVisitor beginWith(MethodVisitor next, String hook, String descriptor, int firstSlot) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                int slot = firstSlot;
                for (Type argument : Type.getArgumentTypes(descriptor)) {
                    super.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot++);
                }
                super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(Fence.class), hook, descriptor, false);
            }
        };
    }

    /** A socket of the JDK is about to connect. */
    public static void connecting(InetAddress host, int port) throws ConnectException {
        ask(new InetSocketAddress(host, port), 0);
    }

    /** A socket of Netty is about to connect. */
    public static void connecting(SocketAddress server) throws ConnectException {
        if (server instanceof InetSocketAddress address && !address.isUnresolved()) {
            ask(address, 0);
        }
    }

    /** A socket is about to write. */
    public static void writing(FileDescriptor socket) throws ConnectException {
        if (GUARDS.isEmpty()) {
            return;
        }
        InetSocketAddress own;
        InetSocketAddress peer;
        try {
            own = (InetSocketAddress) Addresses.LOCAL.invokeExact(socket);
            peer = (InetSocketAddress) Addresses.REMOTE.invokeExact(socket);
        } catch (IOException | IllegalArgumentException isClosedOrNoTcpSocket) {
            return;
        } catch (Throwable e) {
            throw new LinkageError("cannot read the addresses of a socket", e);
        }
        ask(peer, own.getPort());
    }

    private static void ask(InetSocketAddress peer, int ownPort) throws ConnectException {
        for (BiFunction<InetSocketAddress, Integer, Optional<String>> guard : GUARDS) {
            Optional<String> refusal = guard.apply(peer, ownPort);
            if (refusal.isPresent()) {
                throw new ConnectException(refusal.get());
            }
        }
    }
}
