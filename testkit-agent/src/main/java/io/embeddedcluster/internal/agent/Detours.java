package io.embeddedcluster.internal.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets a worker choose another address for each connect. The socket still names the address that its client has asked for. Threading: any thread. */
public final class Detours {

    static final String NET = "sun/nio/ch/Net";

    static final String CONNECT = "connect(Ljava/net/ProtocolFamily;Ljava/io/FileDescriptor;Ljava/net/InetAddress;I)I";
    private static final String ADDRESS = "java/net/InetSocketAddress";
    static final int SLOT_OF_HOST = 2;
    private static final int SLOT_OF_PORT = 3;

    private static volatile @Nullable UnaryOperator<InetSocketAddress> choice;

    private Detours() {}

    static void use(UnaryOperator<InetSocketAddress> next) {
        choice = next;
    }

    /** @param type the internal name of a class */
    static boolean concerns(String type) {
        return choice != null && type.equals(NET);
    }

    /**
     * Returns a visitor that begins the JDK's connect with the hook, and replaces its arguments.
     *
     * @param method the name with the descriptor
     */
    static MethodVisitor hook(MethodVisitor next, String type, String method) {
        if (!concerns(type) || !method.equals(CONNECT)) {
            return next;
        }
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                super.visitVarInsn(Opcodes.ALOAD, SLOT_OF_HOST);
                super.visitVarInsn(Opcodes.ILOAD, SLOT_OF_PORT);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(Detours.class),
                        "connecting",
                        "(Ljava/net/InetAddress;I)L" + ADDRESS + ";",
                        false);
                super.visitInsn(Opcodes.DUP);
                super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, ADDRESS, "getAddress", "()Ljava/net/InetAddress;", false);
                super.visitVarInsn(Opcodes.ASTORE, SLOT_OF_HOST);
                super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, ADDRESS, "getPort", "()I", false);
                super.visitVarInsn(Opcodes.ISTORE, SLOT_OF_PORT);
            }
        };
    }

    /** {@return the address to which a socket connects instead} Only a connection on loopback can get another address. */
    public static InetSocketAddress connecting(InetAddress host, int port) {
        InetSocketAddress wanted = new InetSocketAddress(host, port);
        InetSocketAddress chosen = Objects.requireNonNull(choice).apply(wanted);
        return host.isLoopbackAddress() ? chosen : wanted;
    }
}
