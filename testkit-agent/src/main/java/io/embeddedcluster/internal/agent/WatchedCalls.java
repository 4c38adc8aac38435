package io.embeddedcluster.internal.agent;

import java.util.HashSet;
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

    /** With these ends of its name, a method shows only its bounds, and can be static. A watch must ask for both. */
    private static final String BEGINS = " begins";

    private static final String RETURNS = " returns";

    private static volatile Set<String> methods = Set.of();
    private static final Map<BiConsumer<String, List<Object>>, Set<String>> LISTENERS = new ConcurrentHashMap<>();

    private WatchedCalls() {}

    /** {@return the names of the classes that need a new hook} */
    static synchronized Set<String> watch(Set<String> wanted, BiConsumer<String, List<Object>> next) {
        Set<String> all = new HashSet<>(methods);
        Set<String> classes = new HashSet<>();
        for (String method : wanted) {
            if (all.add(method)) {
                classes.add(classOf(method));
            }
        }
        methods = all;
        LISTENERS.put(next, wanted);
        return classes;
    }

    static void stop(BiConsumer<String, List<Object>> listener) {
        LISTENERS.remove(listener);
    }

    private static String classOf(String method) {
        return method.substring(0, method.lastIndexOf('.'));
    }

    /** @param type the internal name of a class */
    static boolean concerns(String type) {
        String name = type.replace('/', '.');
        for (String method : methods) {
            if (method.startsWith(name) && classOf(method).equals(name)) {
                return true;
            }
        }
        return false;
    }

    /** {@return a visitor that adds the hooks of a watched method} */
    static MethodVisitor hook(MethodVisitor next, int access, String method, String descriptor) {
        return withArguments(
                methods.contains(method + BEGINS) ? atBounds(next, method) : next, access, method, descriptor);
    }

    private static MethodVisitor atBounds(MethodVisitor next, String method) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                super.visitCode();
                show(method + BEGINS);
            }

            @Override
            public void visitInsn(int opcode) {
                if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                    show(method + RETURNS);
                }
                super.visitInsn(opcode);
            }

            private void show(String bound) {
                super.visitLdcInsn(bound);
                super.visitInsn(Opcodes.ICONST_0);
                super.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(Object.class));
                callHook(next);
            }

            @Override
            public void visitMaxs(int maxStack, int maxLocals) {
                super.visitMaxs(maxStack + 2, maxLocals);
            }
        };
    }

    private static void callHook(MethodVisitor code) {
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(WatchedCalls.class),
                "enters",
                "(Ljava/lang/String;[Ljava/lang/Object;)V",
                false);
    }

    private static MethodVisitor withArguments(MethodVisitor next, int access, String method, String descriptor) {
        if (!methods.contains(method) || (access & Opcodes.ACC_STATIC) != 0) {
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
                callHook(next);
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
