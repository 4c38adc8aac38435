package io.embeddedcluster.codegen;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The class that the JVM would generate for a lambda or a method reference. It keeps the captured values, and calls the body.
 *
 * @spec https://docs.oracle.com/en/java/javase/17/docs/api/java.base/java/lang/invoke/LambdaMetafactory.html LambdaMetafactory
 */
final class LambdaClass {

    private static final Type OBJECT = Type.getType(Object.class);
    private static final String FACTORY = "of";
    private static final String ONLY_INSTANCE = "INSTANCE";

    private final ClassNode generated = new ClassNode();
    private final Type self;
    private final InvokeDynamicInsnNode call;
    private final Type[] captured;
    private final Method constructor;

    LambdaClass(String internalName, InvokeDynamicInsnNode call) {
        this.self = Type.getObjectType(internalName);
        this.call = call;
        this.captured = Type.getArgumentTypes(call.desc);
        this.constructor = new Method("<init>", Type.VOID_TYPE, captured);
    }

    /** {@return whether the call makes a plain lambda} A lambda that is serializable or needs bridge methods is left to the JVM. */
    static boolean makes(InvokeDynamicInsnNode call) {
        return call.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && call.bsm.getName().equals("metafactory");
    }

    /** {@return the instruction that replaces the dynamic call} */
    MethodInsnNode callOfFactory() {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, self.getInternalName(), FACTORY, call.desc, false);
    }

    /** Generates the class, and adds it to the nest, so that it may call a private body. */
    ClassNode asMemberOf(ClassNode nestHost) {
        generated.visit(
                nestHost.version,
                Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_SYNTHETIC,
                self.getInternalName(),
                null,
                OBJECT.getInternalName(),
                new String[] {Type.getReturnType(call.desc).getInternalName()});
        generated.visitNestHost(nestHost.name);
        nestHost.visitNestMember(generated.name);
        addConstructor();
        addFactory();
        addFunctionalMethod();
        return generated;
    }

    private void addConstructor() {
        GeneratorAdapter code = method(Opcodes.ACC_PRIVATE, constructor);
        code.loadThis();
        code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
        for (int i = 0; i < captured.length; i++) {
            generated.visitField(
                    Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, field(i), captured[i].getDescriptor(), null, null);
            code.loadThis();
            code.loadArg(i);
            code.putField(self, field(i), captured[i]);
        }
        code.returnValue();
    }

    /** As in the JVM, a lambda that captures nothing has only one instance. */
    private void addFactory() {
        GeneratorAdapter factory = method(Opcodes.ACC_STATIC, new Method(FACTORY, call.desc));
        if (captured.length > 0) {
            construct(factory);
        } else {
            generated.visitField(
                    Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL,
                    ONLY_INSTANCE,
                    self.getDescriptor(),
                    null,
                    null);
            GeneratorAdapter initializer = method(Opcodes.ACC_STATIC, Method.getMethod("void <clinit>()"));
            construct(initializer);
            initializer.putStatic(self, ONLY_INSTANCE, self);
            initializer.returnValue();
            factory.getStatic(self, ONLY_INSTANCE, self);
        }
        factory.returnValue();
    }

    private void construct(GeneratorAdapter code) {
        code.newInstance(self);
        code.dup();
        code.loadArgs();
        code.invokeConstructor(self, constructor);
    }

    private void addFunctionalMethod() {
        Type erased = (Type) call.bsmArgs[0];
        Handle body = (Handle) call.bsmArgs[1];
        Type[] declared = ((Type) call.bsmArgs[2]).getArgumentTypes();
        Type owner = Type.getObjectType(body.getOwner());
        boolean isConstructor = body.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
        GeneratorAdapter code = method(Opcodes.ACC_PUBLIC, new Method(call.name, erased.getDescriptor()));
        if (isConstructor) {
            code.newInstance(owner);
            code.dup();
        } else if (body.getTag() != Opcodes.H_INVOKESTATIC) {
            parameters.add(0, owner);
        }
        for (int i = 0; i < captured.length; i++) {
            code.loadThis();
            code.getField(self, field(i), captured[i]);
        }
        for (int i = 0; i < declared.length; i++) {
            code.loadArg(i);
            convert(code, erased.getArgumentTypes()[i], declared[i]);
            Type parameter = parameters.get(captured.length + i);
            if (isPrimitive(declared[i]) || isPrimitive(parameter)) { // a reference has the parameter's type already
                convert(code, declared[i], parameter);
            }
        }
        code.visitMethodInsn(opcode(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
        if (erased.getReturnType().getSort() != Type.VOID) {
            convert(code, isConstructor ? owner : Type.getReturnType(body.getDesc()), erased.getReturnType());
        }
        code.returnValue();
    }

    private static int opcode(Handle body) {
        return switch (body.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default ->
                throw new IllegalArgumentException(
                        "the body " + body + " is called in a way that javac 17 does not use");
        };
    }

    private static void convert(GeneratorAdapter code, Type from, Type to) {
        if (from.equals(to)) {
            return;
        }
        if (isPrimitive(from) && isPrimitive(to)) {
            code.cast(from, to);
        } else if (isPrimitive(from)) {
            code.valueOf(from);
        } else if (!isPrimitive(to)) {
            code.checkCast(to);
        } else if (from.equals(Type.getType(Character.class))) { // the only wrapper that widens and is not a Number
            code.unbox(Type.CHAR_TYPE);
            code.cast(Type.CHAR_TYPE, to);
        } else {
            code.unbox(to);
        }
    }

    private static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }

    private GeneratorAdapter method(int access, Method signature) {
        return new GeneratorAdapter(access, signature, null, null, generated);
    }

    private static String field(int index) {
        return "captured" + index;
    }
}
