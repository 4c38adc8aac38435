package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Copies the classes of a module, and links their lambdas and the {@code equals} and {@code hashCode} of their records. Otherwise each new
 * JVM generates this code at its first use, which takes about an eighth of the time until a cluster has its first record.
 * The copies use the private libraries under the names of the {@link Relocation}.
 */
public final class LinkClasses {

    private static final String SUFFIX = ".class";

    /** By internal name. */
    private final Map<String, ClassNode> classes = new TreeMap<>();

    private LinkClasses() {}

    /**
     * Runs the build step.
     *
     * @param arguments the folder with the compiler's classes and the resources, the folder for the result, and the packages of the
     *     private libraries
     */
    public static void main(String[] arguments) throws IOException {
        Path compiled = Path.of(arguments[0]);
        Path linked = Path.of(arguments[1]);
        Map<Path, byte[]> result = new TreeMap<>();
        Relocation relocation = new Relocation(arguments[2]);
        LinkClasses step = new LinkClasses();
        for (Path file : OutputFolder.filesIn(compiled)) {
            if (file.toString().endsWith(SUFFIX)) {
                step.read(file, relocation);
            } else {
                result.put(linked.resolve(compiled.relativize(file)), Files.readAllBytes(file));
            }
        }
        List.copyOf(step.classes.values()).forEach(step::link);
        for (ClassNode type : step.classes.values()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            result.put(linked.resolve(type.name + SUFFIX), writer.toByteArray());
        }
        OutputFolder.update(linked, result);
    }

    private void read(Path file, Relocation relocation) throws IOException {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(new ClassRemapper(type, relocation), 0);
        classes.put(type.name, type);
    }

    private void link(ClassNode type) {
        int lambdaCount = 0;
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction instanceof InvokeDynamicInsnNode call && LambdaClass.makes(call)) {
                    LambdaClass lambda = new LambdaClass(type.name + "$$Lambda" + lambdaCount++, call);
                    ClassNode generated = lambda.asMemberOf(nestHostOf(type));
                    classes.put(generated.name, generated);
                    method.instructions.set(call, lambda.callOfFactory());
                } else if (instruction instanceof InvokeDynamicInsnNode call && RecordMethod.makes(call)) {
                    new RecordMethod(method, call).replaceBody();
                }
            }
        }
    }

    private ClassNode nestHostOf(ClassNode type) {
        return type.nestHostClass == null
                ? type
                : Objects.requireNonNull(classes.get(type.nestHostClass), type.nestHostClass);
    }
}
