package io.embeddedcluster.codegen;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The implicit {@code equals} or {@code hashCode} of a record, as plain code. The results are those of the JDK's own methods.
 *
 * @spec https://docs.oracle.com/en/java/javase/17/docs/api/java.base/java/lang/Record.html Record
 */
final class RecordMethod {

    private static final Type OBJECTS = Type.getType(Objects.class);
    private static final int HASH_FACTOR = 31;

    private final MethodNode method;
    private final GeneratorAdapter code;
    private final Type self;
    private final List<Handle> components;

    RecordMethod(MethodNode method, InvokeDynamicInsnNode call) {
        this.method = method;
        this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
        this.self = (Type) call.bsmArgs[0];
        // The second argument has the names of the components.
        this.components =
                Arrays.stream(call.bsmArgs).skip(2).map(Handle.class::cast).toList();
    }

    /** {@return whether the call makes one of the two methods} A cluster that starts needs no {@code toString}. */
    static boolean makes(InvokeDynamicInsnNode call) {
        return call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods") && !call.name.equals("toString");
    }

    void replaceBody() {
        method.instructions.clear();
        method.localVariables = null;
        if (method.name.equals("equals")) {
            writeEquals();
        } else {
            writeHashCode();
        }
    }

    private void writeEquals() {
        Label equal = code.newLabel();
        Label different = code.newLabel();
        code.loadThis();
        code.loadArg(0);
        code.ifCmp(self, GeneratorAdapter.EQ, equal);
        code.loadArg(0);
        code.instanceOf(self);
        code.ifZCmp(GeneratorAdapter.EQ, different);
        for (Handle component : components) {
            Type type = Type.getType(component.getDesc());
            code.loadThis();
            code.getField(self, component.getName(), type);
            code.loadArg(0);
            code.checkCast(self);
            code.getField(self, component.getName(), type);
            if (type.getSort() >= Type.ARRAY) {
                code.invokeStatic(OBJECTS, Method.getMethod("boolean equals(Object, Object)"));
                code.ifZCmp(GeneratorAdapter.EQ, different);
            } else {
                code.invokeStatic(wrapper(type), new Method("compare", Type.INT_TYPE, new Type[] {type, type}));
                code.ifZCmp(GeneratorAdapter.NE, different);
            }
        }
        returnAt(equal, true);
        returnAt(different, false);
    }

    private void returnAt(Label label, boolean result) {
        code.mark(label);
        method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        code.push(result);
        code.returnValue();
    }

    private void writeHashCode() {
        code.push(0);
        for (Handle component : components) {
            Type type = Type.getType(component.getDesc());
            code.push(HASH_FACTOR);
            code.math(GeneratorAdapter.MUL, Type.INT_TYPE);
            code.loadThis();
            code.getField(self, component.getName(), type);
            if (type.getSort() >= Type.ARRAY) {
                code.invokeStatic(OBJECTS, Method.getMethod("int hashCode(Object)"));
            } else {
                code.invokeStatic(wrapper(type), new Method("hashCode", Type.INT_TYPE, new Type[] {type}));
            }
            code.math(GeneratorAdapter.ADD, Type.INT_TYPE);
        }
        code.returnValue();
    }

    private static Type wrapper(Type primitive) {
        return Type.getType(
                switch (primitive.getSort()) {
                    case Type.BOOLEAN -> Boolean.class;
                    case Type.CHAR -> Character.class;
                    case Type.BYTE -> Byte.class;
                    case Type.SHORT -> Short.class;
                    case Type.INT -> Integer.class;
                    case Type.LONG -> Long.class;
                    case Type.FLOAT -> Float.class;
                    default -> Double.class;
                });
    }
}
