package io.embeddedcluster.internal.agent;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Sends the calls of one method that read the clock or wait to the agent. The JVM implements the called methods itself, so only their callers can change. */
final class Redirections extends MethodVisitor {

    /** The names of all methods whose calls change. */
    static final String[] NAMES = {
        "nanoTime", "currentTimeMillis", "getNanoTimeAdjustment", "sleep", "wait", "park", "unpark"
    };

    /** This class of Reactor waits in steps of ten nanoseconds, so it never parks. */
    static final String STEP_VERIFIER = "reactor/test/DefaultStepVerifierBuilder$DefaultVerifySubscriber";

    private static final String LATCH = "java/util/concurrent/CountDownLatch";
    private static final String CLOCK = Type.getInternalName(SkippingClock.class);
    private static final String THREADS = Type.getInternalName(ThreadHooks.class);
    private static final String THREAD = "java/lang/Thread";
    private static final Set<String> SLEEPS = Set.of("(J)V", "(JI)V", "(Ljava/time/Duration;)V");
    private static final Set<String> WAITS = Set.of("()V", "(J)V", "(JI)V");

    /** The most values that a hook needs on the stack beside those of the method. */
    private static final int EXTRA_STACK = 4;

    private final @Nullable ClassLoader loader;
    private final ClassReader type;

    Redirections(MethodVisitor next, @Nullable ClassLoader loader, ClassReader type) {
        super(Opcodes.ASM9, next);
        this.loader = loader;
        this.type = type;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Handle hook = replacement(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
        if (hook != null) {
            call(hook.getOwner(), hook.getName(), hook.getDesc());
            return;
        }
        boolean isOfUnsafe = owner.equals("jdk/internal/misc/Unsafe");
        if (isOfUnsafe && name.equals("park")) {
            replaceTimeOfPark();
        } else if (isOfUnsafe && name.equals("unpark")) {
            super.visitInsn(Opcodes.DUP);
            call(THREADS, "unparking", "(Ljava/lang/Object;)V");
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (isOfUnsafe && name.equals("park")) {
            call(THREADS, "parked", "()V");
        } else if (owner.equals("jdk/internal/misc/VM") && name.equals("getNanoTimeAdjustment")) {
            call(CLOCK, "adjust", "(J)J");
        }
    }

    /** Turns the stack {@code isAbsolute, time} into {@code isAbsolute, parking(isAbsolute, time)}. */
    private void replaceTimeOfPark() {
        for (int opcode : List.of(Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2, Opcodes.DUP_X2, Opcodes.POP)) {
            super.visitInsn(opcode);
        }
        call(THREADS, "parking", "(ZJ)J");
    }

    private void call(String owner, String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }

    /** A reference such as {@code System::nanoTime} is an argument of this instruction. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] changed = arguments.clone();
        for (int index = 0; index < changed.length; index++) {
            if (changed[index] instanceof Handle method && method.getTag() == Opcodes.H_INVOKESTATIC) {
                Handle hook = replacement(true, method.getOwner(), method.getName(), method.getDesc());
                changed[index] = hook == null ? method : hook;
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
    }

    private @Nullable Handle replacement(boolean isStatic, String owner, String name, String descriptor) {
        if (type.getClassName().equals(STEP_VERIFIER)
                && owner.equals(LATCH)
                && name.equals("await")
                && descriptor.startsWith("(J")) {
            return hook(THREADS, "awaitWithoutSpinning", "(L" + LATCH + ";" + descriptor.substring(1));
        }
        if (!isStatic) {
            return name.equals("wait") && WAITS.contains(descriptor)
                    ? hook(THREADS, "waitOn", "(Ljava/lang/Object;" + descriptor.substring(1))
                    : null;
        }
        if (owner.equals("java/lang/System") && (name.equals("nanoTime") || name.equals("currentTimeMillis"))) {
            return hook(CLOCK, name, descriptor);
        }
        // The hooks call the sleeps of Thread, which call one another.
        return name.equals("sleep")
                        && SLEEPS.contains(descriptor)
                        && !type.getClassName().equals(THREAD)
                        && hasSleepOfThread(owner, descriptor)
                ? hook(THREADS, name, descriptor)
                : null;
    }

    private static Handle hook(String owner, String name, String descriptor) {
        return new Handle(Opcodes.H_INVOKESTATIC, owner, name, descriptor, false);
    }

    /** In a subclass of {@code Thread}, the compiler names this subclass as the owner of {@code sleep}. */
    private boolean hasSleepOfThread(@Nullable String owner, String descriptor) {
        if (owner == null || owner.equals(THREAD)) {
            return owner != null;
        }
        ClassReader file = owner.equals(type.getClassName()) ? type : read(owner);
        return file != null && !declaresSleep(file, descriptor) && hasSleepOfThread(file.getSuperName(), descriptor);
    }

    private @Nullable ClassReader read(String name) {
        try (InputStream file = loader == null ? null : loader.getResourceAsStream(name + ".class")) {
            return file == null ? null : new ClassReader(file);
        } catch (IOException sleepsUnseen) {
            return null;
        }
    }

    private static boolean declaresSleep(ClassReader file, String wanted) {
        boolean[] isFound = {false};
        file.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        isFound[0] |= name.equals("sleep") && descriptor.equals(wanted);
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return isFound[0];
    }
}
