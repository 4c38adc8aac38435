package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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
     * @param arguments the folder with the compiler's classes and the resources, and the folder for the result
     */
    public static void main(String[] arguments) throws IOException {
        Path compiled = Path.of(arguments[0]);
        Path linked = Path.of(arguments[1]);
        Map<Path, byte[]> result = new TreeMap<>();
        LinkClasses step = new LinkClasses();
        for (Path file : filesIn(compiled)) {
            if (file.toString().endsWith(SUFFIX)) {
                step.read(file);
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
        update(linked, result);
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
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

    /** Leaves unchanged files alone. Otherwise Maven would pack the jar again, and compile the modules that use it. */
    private static void update(Path folder, Map<Path, byte[]> contents) throws IOException {
        for (Path file : filesIn(Files.createDirectories(folder))) {
            if (!Arrays.equals(Files.readAllBytes(file), contents.get(file))) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
            if (Files.notExists(file.getKey())) {
                Files.createDirectories(file.getKey().getParent());
                Files.write(file.getKey(), file.getValue());
            }
        }
    }
}
