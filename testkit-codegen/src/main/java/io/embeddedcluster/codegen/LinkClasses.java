package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Copies the classes of a module, and links their lambdas and the {@code equals} and {@code hashCode} of their records. Otherwise each new
 * JVM generates this code at its first use, which takes a seventh of the time until a cluster serves its first request.
 */
public final class LinkClasses {

    private static final String SUFFIX = ".class";

    /** By internal name. */
    private final Map<String, ClassNode> classes = new TreeMap<>();

    private LinkClasses() {}

    /**
     * Runs the build step.
     *
     * @param arguments the folder with the compiler's classes and the resources, and the folder for the result, which is emptied first
     */
    public static void main(String[] arguments) throws IOException {
        Path compiled = Path.of(arguments[0]);
        Path linked = Path.of(arguments[1]);
        if (Files.exists(linked)) {
            for (Path stale : walk(linked)) {
                Files.delete(stale);
            }
        }
        LinkClasses step = new LinkClasses();
        for (Path file : walk(compiled)) {
            if (file.toString().endsWith(SUFFIX)) {
                step.read(file);
            } else if (Files.isRegularFile(file)) {
                write(linked.resolve(compiled.relativize(file)), Files.readAllBytes(file));
            }
        }
        List.copyOf(step.classes.values()).forEach(step::link);
        for (ClassNode type : step.classes.values()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            write(linked.resolve(type.name + SUFFIX), writer.toByteArray());
        }
    }

    /** {@return all files and folders, each folder after its contents} */
    private static List<Path> walk(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private void read(Path file) throws IOException {
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(file)).accept(type, 0);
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

    private static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }
}
