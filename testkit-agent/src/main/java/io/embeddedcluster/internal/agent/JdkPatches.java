package io.embeddedcluster.internal.agent;

import java.util.Set;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets one method of the JDK report new threads, new processes, opened files and the work of sockets to the agent. */
final class JdkPatches extends MethodVisitor {

    private static final String THREADS = Type.getInternalName(ThreadHooks.class);
    private static final String SOCKETS = Type.getInternalName(SocketHooks.class);
    private static final String FILES = Type.getInternalName(ChangeableFiles.class);
    private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";
    private static final String NET = "sun/nio/ch/Net";
    private static final Set<String> OF_FILES =
            Set.of("java/io/RandomAccessFile", "java/io/FileInputStream", "java/io/FileOutputStream");
    private static final Set<String> OF_THREADS =
            Set.of("java/lang/Thread", "java/lang/VirtualThread", "java/lang/ProcessBuilder");

    private final String type;

    /** The name with the descriptor. */
    private final String method;

    JdkPatches(MethodVisitor next, String type, String method) {
        super(Opcodes.ASM9, next);
        this.type = type;
        this.method = method;
    }

    static boolean concerns(String type) {
        return type.startsWith("sun/nio/ch/") || OF_THREADS.contains(type) || OF_FILES.contains(type);
    }

    private boolean is(String simpleName, String beginning) {
        return type.endsWith("/" + simpleName) && method.startsWith(beginning);
    }

    private boolean isOfSockets(String name) {
        return is("SocketDispatcher", name + "(") || is("UnixDispatcher", name + "(");
    }

    private boolean isRead() {
        return isOfSockets("read") || isOfSockets("readv");
    }

    private boolean isWaitOfVirtualThread() {
        return is("Poller", "poll(IIJ") || is("Poller", "pollSelector(IJ");
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (is("VirtualThread", "start(Ljdk/internal/vm/ThreadContainer;)")) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            call(THREADS, "starting", "(Ljava/lang/Thread;)V");
        } else if (is("SelectorImpl", "lockAndDoSelect(")) {
            super.visitVarInsn(Opcodes.LLOAD, 2);
            call(SOCKETS, "selectsFor", "(J)V");
        } else if (is("Poller", "poll(IIJ")) {
            super.visitVarInsn(Opcodes.ILOAD, 0);
            super.visitVarInsn(Opcodes.ILOAD, 1);
            call(SOCKETS, "awaiting", "(II)V");
        } else if (is("Poller", "pollSelector(IJ")) {
            super.visitVarInsn(Opcodes.ILOAD, 0);
            call(SOCKETS, "awaiting", "(I)V");
        } else if (isRead() || isOfSockets("close")) {
            super.visitVarInsn(Opcodes.ALOAD, 1);
            call(SOCKETS, isRead() ? "reading" : "closing", "(" + DESCRIPTOR + ")V");
        } else if (is("FileChannelImpl", "open(" + DESCRIPTOR + "Ljava/lang/String;ZZ")) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitVarInsn(Opcodes.ILOAD, 2);
            super.visitVarInsn(Opcodes.ILOAD, 3);
            call(FILES, "opening", "(" + DESCRIPTOR + "Ljava/lang/String;ZZ)V");
        } else if (is("FileInputStream", "open(") || is("FileOutputStream", "open(")) {
            super.visitVarInsn(Opcodes.ALOAD, 1);
            call(FILES, type.contains("Input") ? "reading" : "writing", "(Ljava/lang/String;)V");
        } else if (is("RandomAccessFile", "open(Ljava/lang/String;I)")) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitVarInsn(Opcodes.ILOAD, 2);
            call(FILES, "opening", "(Ljava/io/RandomAccessFile;Ljava/lang/String;I)V");
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            beforeReturn(opcode);
        }
        super.visitInsn(opcode);
    }

    private void beforeReturn(int opcode) {
        if (isRead() || isOfSockets("write") || isOfSockets("writev")) {
            if (opcode == Opcodes.IRETURN) {
                super.visitInsn(Opcodes.DUP);
                super.visitInsn(Opcodes.I2L);
            } else {
                super.visitInsn(Opcodes.DUP2);
            }
            super.visitVarInsn(Opcodes.ALOAD, 1);
            call(SOCKETS, isRead() ? "read" : "wrote", "(J" + DESCRIPTOR + ")V");
        } else if (is("Net", "connect(Ljava/net/ProtocolFamily;" + DESCRIPTOR + "Ljava/net/InetAddress;I)")) {
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitVarInsn(Opcodes.ALOAD, 2);
            super.visitVarInsn(Opcodes.ILOAD, 3);
            call(SOCKETS, "connected", "(" + DESCRIPTOR + "Ljava/net/InetAddress;I)V");
        } else if (is("UnixDomainSockets", "connect(" + DESCRIPTOR)) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            call(SOCKETS, "connected", "(" + DESCRIPTOR + ")V");
        } else if (isWaitOfVirtualThread()) {
            call(SOCKETS, "awake", "()V");
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (opcode == Opcodes.PUTFIELD && name.equals("interrupted") && is("Thread", "interrupt()")) {
            super.visitInsn(Opcodes.POP);
            call(THREADS, "setInterrupted", "(Ljava/lang/Thread;)V");
        } else {
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals(NET) && (name.equals("poll") || name.equals("accept"))) {
            call(SOCKETS, name, descriptor);
            return;
        }
        if (name.equals("start0") && owner.equals("java/lang/Thread")) {
            super.visitInsn(Opcodes.DUP);
            call(THREADS, "starting", "(Ljava/lang/Thread;)V");
        } else if (name.equals("configureBlocking") && owner.equals("sun/nio/ch/IOUtil")) {
            beforeChangeOfMode(descriptor);
        } else if (name.equals("end") && is("SelectorImpl", "end(Z)")) {
            call(SOCKETS, "awake", "()V");
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (name.equals("begin") && is("SelectorImpl", "begin(Z)")) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            call(SOCKETS, "selecting", "(Ljava/nio/channels/Selector;)V");
        } else if (name.equals("start") && owner.equals("java/lang/ProcessImpl")) {
            super.visitInsn(Opcodes.DUP);
            call(THREADS, "started", "(Ljava/lang/Process;)V");
        }
    }

    private void beforeChangeOfMode(String descriptor) {
        if (descriptor.startsWith("(" + DESCRIPTOR)) {
            super.visitInsn(Opcodes.DUP2);
            call(SOCKETS, "configuring", descriptor);
        }
    }

    private void call(String owner, String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
}
