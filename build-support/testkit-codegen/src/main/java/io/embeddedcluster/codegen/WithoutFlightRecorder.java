package io.embeddedcluster.codegen;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Turns the default of Netty's events for the flight recorder off. The JDK would keep these events, and with them all classes of a finished test.
 * A system property would also reach the user's Netty.
 */
final class WithoutFlightRecorder extends ClassVisitor {

    private static final String PROPERTY = "io.netty.jfr.enabled";

    WithoutFlightRecorder(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
            private boolean comesDefault;

            @Override
            public void visitLdcInsn(Object value) {
                comesDefault = PROPERTY.equals(value);
                super.visitLdcInsn(value);
            }

            @Override
            public void visitInsn(int opcode) {
                super.visitInsn(comesDefault && opcode == Opcodes.ICONST_1 ? Opcodes.ICONST_0 : opcode);
                comesDefault = false;
            }
        };
    }
}
