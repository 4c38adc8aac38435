package io.embeddedcluster.internal.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites each class that reads the clock, waits, or has {@link WatchedCalls}. It changes only the code of methods, so other agents can work beside it. Threading: any thread. */
final class Rewriter implements ClassFileTransformer {

    private static final String OWN_PACKAGE = "io/embeddedcluster/internal/agent/";

    /** These classes sleep until a thread of the JVM itself has started, as when Mockito attaches its agent. So their sleeps must stay real. */
    private static final String ATTACH = "sun/tools/attach/";

    /** The offset of this number in a class file. */
    private static final int MAJOR_VERSION = 6;

    private static final int NAME_AND_TYPE = 12;

    /** Of the classes that the JVM has loaded before the agent, only these can read the clock, wait, or open a file. */
    private static final List<String> EARLY = List.of(
            "java.io.FileInputStream",
            "java.io.FileOutputStream",
            "java.io.RandomAccessFile",
            "java.lang.Thread",
            "java.lang.VirtualThread",
            "java.lang.Process",
            "java.lang.ref.",
            "java.util.concurrent.",
            "java.util.Date",
            "java.util.GregorianCalendar",
            "java.util.Timer",
            "java.time.",
            "java.net.",
            "sun.net.",
            "sun.nio.ch.",
            "sun.util.calendar.");

    private final Timekeeper timekeeper;
    private final boolean changesClock;

    Rewriter(Timekeeper timekeeper, boolean changesClock) {
        this.changesClock = changesClock;
        this.timekeeper = timekeeper;
    }

    void install(Instrumentation jvm) throws UnmodifiableClassException {
        // The JVM does not show a transformer the classes that the transformer itself loads.
        var _ = rewrite(null, new ClassReader(bytesOf(Thread.class)));
        jvm.addTransformer(this, true);
        List<Class<?>> early = new ArrayList<>();
        for (Class<?> loaded : jvm.getAllLoadedClasses()) {
            if (changesClock
                    && isEarly(loaded.getName())
                    && jvm.isModifiableClass(loaded)
                    && isConcerned(new ClassReader(bytesOf(loaded)))) {
                early.add(loaded);
            }
        }
        jvm.retransformClasses(early.toArray(new Class<?>[0]));
    }

    private static boolean isEarly(String name) {
        for (String beginning : EARLY) {
            if (name.startsWith(beginning)) {
                return true;
            }
        }
        return false;
    }

    private static byte[] bytesOf(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new LinkageError("cannot read " + type, e);
        }
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (name != null
                && ((loader == null && name.startsWith(OWN_PACKAGE))
                        || name.startsWith(ATTACH)
                        || name.equals("java/lang/Object"))) {
            return null;
        }
        try {
            ClassReader original = new ClassReader(bytes);
            return isConcerned(original) ? rewrite(loader, original) : null;
        } catch (RuntimeException problem) {
            timekeeper.giveUp("the agent cannot rewrite the class " + name + ": " + problem);
            return null;
        }
    }

    /** Looks only at the names of the members that the class uses, because few classes are concerned. */
    private boolean isConcerned(ClassReader type) {
        if (WatchedCalls.concerns(type.getClassName())
                || WatchedBounds.METHODS.concern(type.getClassName())
                || Fence.concerns(type.getClassName())) {
            return true;
        }
        if (!changesClock) {
            return Detours.concerns(type.getClassName());
        }
        if (JdkPatches.concerns(type.getClassName())
                || isDriver(type)
                || type.getClassName().equals(Redirections.STEP_VERIFIER)) {
            return true;
        }
        for (int index = 1; index < type.getItemCount(); index++) {
            int item = type.getItem(index);
            if (item > 0 && type.readByte(item - 1) == NAME_AND_TYPE) {
                for (String name : Redirections.NAMES) {
                    if (isText(type, type.getItem(type.readUnsignedShort(item)), name)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isDriver(ClassReader type) {
        return List.of(type.getInterfaces()).contains("java/sql/Driver");
    }

    private static boolean isText(ClassReader type, int item, String text) {
        boolean isSame = type.readUnsignedShort(item) == text.length();
        for (int index = 0; isSame && index < text.length(); index++) {
            isSame = type.readByte(item + Short.BYTES + index) == text.charAt(index);
        }
        return isSame;
    }

    private byte[] rewrite(@Nullable ClassLoader loader, ClassReader original) {
        ClassWriter rewritten = new ClassWriter(original, 0);
        original.accept(
                new ClassVisitor(Opcodes.ASM9, rewritten) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
                        if (changesClock) {
                            code = forClock(code, loader, original, access, name + descriptor);
                        }
                        code = Detours.hook(code, original.getClassName(), name + descriptor);
                        code = Fence.hook(code, original.getClassName(), name + descriptor);
                        String method = original.getClassName().replace('/', '.') + "." + name;
                        if (WatchedBounds.METHODS.have(method)) {
                            code = new BoundsHooks(
                                    code, access, method, descriptor, original.readUnsignedShort(MAJOR_VERSION));
                        }
                        return WatchedCalls.hook(code, access, method, descriptor);
                    }
                },
                0);
        return rewritten.toByteArray();
    }

    /**
     * Returns a visitor that adds the hooks of skipped time to one method.
     *
     * @param method the name with the descriptor
     */
    static MethodVisitor forClock(
            MethodVisitor next, @Nullable ClassLoader loader, ClassReader type, int access, String method) {
        MethodVisitor code = new Redirections(next, loader, type);
        if (JdkPatches.concerns(type.getClassName())) {
            return new JdkPatches(code, type.getClassName(), method);
        }
        return isDriver(type) ? ChangeableFiles.hookOfDriver(code, access, method) : code;
    }
}
