package io.embeddedcluster.internal.agent;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets one method call the hooks of {@link WatchedBounds}. */
final class BoundsHooks extends MethodVisitor {

    /** Two references to an array, an index, and a {@code long}. */
    private static final int STACK_OF_HOOK = 5;

    /** By {@link Type#getSort}. */
    private static final String[] WRAPPERS = {
        "Void", "Boolean", "Character", "Byte", "Short", "Integer", "Float", "Long", "Double"
    };

    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String THROWABLE = "java/lang/Throwable";

    private final String method;
    private final Type[] parameters;
    private final Type result;
    private final boolean isStatic;
    private final boolean hasFrames;
    private final Label beginning = new Label();

    /** @param version of the class file */
    BoundsHooks(MethodVisitor next, int access, String method, String descriptor, int version) {
        super(Opcodes.ASM9, next);
        this.method = method;
        parameters = Type.getArgumentTypes(descriptor);
        result = Type.getReturnType(descriptor);
        isStatic = (access & Opcodes.ACC_STATIC) != 0;
        hasFrames = version >= Opcodes.V1_6;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        super.visitLdcInsn(parameters.length + 1);
        super.visitTypeInsn(Opcodes.ANEWARRAY, Type.getInternalName(Object.class));
        if (!isStatic) {
            store(0, Type.getType(OBJECT), 0);
        }
        int slot = isStatic ? 0 : 1;
        for (int index = 0; index < parameters.length; index++) {
            store(index + 1, parameters[index], slot);
            slot += parameters[index].getSize();
        }
        callHook("begins", "[" + OBJECT, "V");
        super.visitLabel(beginning);
    }

    private void store(int index, Type type, int slot) {
        super.visitInsn(Opcodes.DUP);
        super.visitLdcInsn(index);
        super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), slot);
        box(type);
        super.visitInsn(Opcodes.AASTORE);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            box(result);
            callHook("returns", OBJECT, OBJECT);
            returnResultOfHook();
        } else {
            super.visitInsn(opcode);
        }
    }

    /** The handler comes last, so the handlers of the method see each exception first. */
    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        Label handler = new Label();
        super.visitTryCatchBlock(beginning, handler, handler, THROWABLE);
        super.visitLabel(handler);
        if (hasFrames) {
            super.visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {THROWABLE});
        }
        callHook("fails", "L" + THROWABLE + ";", OBJECT);
        returnResultOfHook();
        super.visitMaxs(Math.max(maxStack + 2, STACK_OF_HOOK), maxLocals);
    }

    private void callHook(String name, String parameter, String returned) {
        super.visitLdcInsn(method);
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(WatchedBounds.class),
                name,
                "(" + parameter + "Ljava/lang/String;)" + returned,
                false);
    }

    /** The class {@code void} stands for the result of a method without a result. */
    private void box(Type type) {
        if (type.getSort() == Type.VOID) {
            super.visitFieldInsn(Opcodes.GETSTATIC, wrapper(type), "TYPE", "Ljava/lang/Class;");
        } else if (type.getSort() < Type.ARRAY) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    wrapper(type),
                    "valueOf",
                    "(" + type.getDescriptor() + ")L" + wrapper(type) + ";",
                    false);
        }
    }

    private void returnResultOfHook() {
        if (result.getSort() >= Type.ARRAY) {
            super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
        } else if (result.getSort() != Type.VOID) {
            super.visitTypeInsn(Opcodes.CHECKCAST, wrapper(result));
            super.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL,
                    wrapper(result),
                    result.getClassName() + "Value",
                    "()" + result.getDescriptor(),
                    false);
        }
        super.visitInsn(result.getOpcode(Opcodes.IRETURN));
    }

    private static String wrapper(Type primitive) {
        return "java/lang/" + WRAPPERS[primitive.getSort()];
    }
}
