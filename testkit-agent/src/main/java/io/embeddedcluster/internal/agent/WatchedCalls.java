package io.embeddedcluster.internal.agent;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Shows the calls of some methods to a listener, on the calling thread. A method keeps its hook until the JVM ends. Threading: any thread. */
public final class WatchedCalls {

    private static final int SHOWN_ARGUMENTS = 4;
    private static final int STACK_OF_HOOK = 5;

    private static final WatchedMethods METHODS = new WatchedMethods();
    private static final Map<BiConsumer<String, List<Object>>, Set<String>> LISTENERS = new ConcurrentHashMap<>();

    private WatchedCalls() {}

    /** {@return the names of the classes that need a new hook} */
    static Set<String> watch(Set<String> wanted, BiConsumer<String, List<Object>> next) {
        LISTENERS.put(next, wanted);
        return METHODS.add(wanted);
    }

    static void stop(BiConsumer<String, List<Object>> listener) {
        LISTENERS.remove(listener);
    }

    /** @param type the internal name of a class */
    static boolean concerns(String type) {
        return METHODS.concern(type);
    }

    /** {@return a visitor that adds the hook of a watched method} */
    static MethodVisitor hook(MethodVisitor next, int access, String method, String descriptor) {
        if (!METHODS.have(method) || (access & Opcodes.ACC_STATIC) != 0) {
            return next;
        }
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                super.visitLdcInsn(method);
                super.visitLdcInsn(SHOWN_ARGUMENTS + 1);
                super.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(Object.class));
                store(0, 0);
                Type[] parameters = Type.getArgumentTypes(descriptor);
                int slot = 1;
                for (int index = 0; index < Math.min(SHOWN_ARGUMENTS, parameters.length); index++) {
                    if (parameters[index].getSort() == Type.OBJECT) {
                        store(index + 1, slot);
                    }
                    slot += parameters[index].getSize();
                }
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(WatchedCalls.class),
                        "enters",
                        "(Ljava/lang/String;[Ljava/lang/Object;)V",
                        false);
            }

            private void store(int index, int slot) {
                super.visitInsn(Opcodes.DUP);
                super.visitLdcInsn(index);
                super.visitVarInsn(Opcodes.ALOAD, slot);
                super.visitInsn(Opcodes.AASTORE);
            }

            @Override
            public void visitMaxs(int maxStack, int maxLocals) {
                super.visitMaxs(Math.max(maxStack, STACK_OF_HOOK), maxLocals);
            }
        };
    }

    /** A watched method calls this hook first, with its object and its arguments. */
    public static void enters(String method, @Nullable Object[] objects) {
        for (Map.Entry<BiConsumer<String, List<Object>>, Set<String>> listener : LISTENERS.entrySet()) {
            if (listener.getValue().contains(method)) {
                listener.getKey()
                        .accept(
                                method,
                                Stream.of(objects).filter(Objects::nonNull).toList());
            }
        }
    }
}
