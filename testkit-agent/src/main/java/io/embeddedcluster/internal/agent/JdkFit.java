package io.embeddedcluster.internal.agent;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Tries {@link JdkPatches} and {@link Redirections} on the class files of a JDK. A patch that finds no place would let the clock jump while a
 * byte travels or a thread works, so the agent must know it before it starts.
 */
final class JdkFit {

    private static final String OWN_PACKAGE = JdkFit.class.getPackageName().replace('.', '/');
    private static final String REMEDY = " (expected: a newer testkit, or an older JDK)";

    /** A method of the JDK that must call some hooks after the rewriting. */
    private record Place(String type, String method, List<String> hooks) {}

    private static final List<Place> PLACES = List.of(
            place("java/io/FileInputStream", "open", "reading"),
            place("java/io/FileOutputStream", "open", "writing"),
            place("java/io/RandomAccessFile", "open", "opening"),
            place("java/lang/ProcessBuilder", "start", "started"),
            place("java/lang/Thread", "start", "starting"),
            place("java/lang/Thread", "interrupt", "setInterrupted"),
            place("java/time/Clock", "currentInstant", "adjust"),
            place("java/util/concurrent/locks/LockSupport", "park", "parking", "parked"),
            place("java/util/concurrent/locks/LockSupport", "unpark", "unparking"),
            place("sun/nio/ch/FileChannelImpl", "open", "opening"),
            place("sun/nio/ch/Net", "connect", "connected"),
            place("sun/nio/ch/NioSocketImpl", "accept", "accept"),
            place("sun/nio/ch/NioSocketImpl", "park", "poll"),
            place("sun/nio/ch/SelectorImpl", "lockAndDoSelect", "selectsFor"),
            place("sun/nio/ch/SelectorImpl", "begin", "selecting"),
            place("sun/nio/ch/SelectorImpl", "end", "awake"),
            place("sun/nio/ch/ServerSocketChannelImpl", "implAccept", "accept"),
            place("sun/nio/ch/SocketChannelImpl", "lockedConfigureBlocking", "configuring"),
            place("sun/nio/ch/SocketDispatcher", "read", "reading", "read"),
            place("sun/nio/ch/SocketDispatcher", "readv", "reading", "read"),
            place("sun/nio/ch/SocketDispatcher", "write", "wrote"),
            place("sun/nio/ch/SocketDispatcher", "writev", "wrote"),
            place("sun/nio/ch/SocketDispatcher", "close", "closing"),
            place("sun/nio/ch/UnixDomainSockets", "connect", "connected"),
            place("java/lang/VirtualThread", "start", "starting"),
            place("sun/nio/ch/Poller", "poll", "awaiting", "awake"),
            place("sun/nio/ch/Poller", "pollSelector", "awaiting", "awake"));

    private final ClassLoader jdk;
    private final int version;

    /**
     * @param jdk has the class files
     * @param version of Java, such as 25
     */
    JdkFit(ClassLoader jdk, int version) {
        this.jdk = jdk;
        this.version = version;
    }

    static JdkFit ofThisJvm() {
        return new JdkFit(
                ClassLoader.getPlatformClassLoader(), Runtime.version().feature());
    }

    private static Place place(String type, String method, String... hooks) {
        return new Place(type, method, List.of(hooks));
    }

    // Reference operating-systems#newer-jdks-and-libraries: `the testkit's agent cannot read the classes of Java 29` |
    // The agent reads classes only up to Java 28, so the exploration cannot use extra JVMs. Nor can it block
    // connections to servers outside the test, so it runs only if you allow them with
    // `embeddedcluster.explore.outside=*`. It then runs in the JVM of the test, and skips no idle time.
    /** {@return why the agent can rewrite no class; empty if it can} */
    String againstAgent() {
        try {
            var _ = read("java/lang/Thread");
            return "";
        } catch (IllegalArgumentException unknownVersion) {
            return "the testkit's agent cannot read the classes of Java " + version + REMEDY;
        }
    }

    // Reference operating-systems#newer-jdks-and-libraries: `the agent's hook in … does not fit Java 26` | The
    // exploration cannot skip the time in which all threads wait. So its runs take their real time, and it is slower.
    /** {@return why the clock must not jump; empty if it may} */
    String againstJumps() {
        List<String> misfits = new ArrayList<>();
        for (Place place : PLACES) {
            if (!hooksIn(place.type(), place.method()).containsAll(place.hooks())) {
                misfits.add(place.type().replace('/', '.') + "." + place.method());
            }
        }
        return misfits.isEmpty() ? "" : misfit(String.join(" and in ", misfits));
    }

    /** {@return the reason against jumps for one place} */
    String misfit(String place) {
        return "the agent's hook in " + place + " does not fit Java " + version + REMEDY;
    }

    /** {@return the hooks that the overloads of a method call} A method can lie in the superclass, as {@code close} does. */
    private Set<String> hooksIn(@Nullable String typeName, String method) {
        ClassReader type = typeName == null ? null : read(typeName);
        if (type == null) {
            return Set.of();
        }
        Recorder recorder = new Recorder(type, method);
        type.accept(recorder, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return recorder.hasMethod ? recorder.hooks : hooksIn(type.getSuperName(), method);
    }

    private @Nullable ClassReader read(String type) {
        try (InputStream file = jdk.getResourceAsStream(type + ".class")) {
            return file == null ? null : new ClassReader(file.readAllBytes());
        } catch (IOException e) {
            throw new LinkageError("cannot read " + type, e);
        }
    }

    /** Rewrites one method of a class, and keeps only the names of the hooks that it then calls. */
    private static final class Recorder extends ClassVisitor {

        private final ClassReader type;
        private final String method;
        private final Set<String> hooks = new HashSet<>();
        private boolean hasMethod;

        Recorder(ClassReader type, String method) {
            super(Opcodes.ASM9);
            this.type = type;
            this.method = method;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            if (!name.equals(method)) {
                return null;
            }
            hasMethod = true;
            MethodVisitor calls = new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String form, boolean isInterface) {
                    if (owner.startsWith(OWN_PACKAGE)) {
                        hooks.add(called);
                    }
                }
            };
            return Rewriter.forClock(calls, null, type, access, name + descriptor);
        }
    }
}
