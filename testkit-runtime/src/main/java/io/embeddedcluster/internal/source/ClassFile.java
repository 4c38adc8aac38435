package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/** The parts of one class file that reflection hides: the classes and members that it names, and the attributes that its source has written. */
public final class ClassFile {

    private static final int MAJOR_VERSION_INDEX = 7;
    private static final int CLASS_TAG = 7;

    private final ClassNode type = new ClassNode();
    private final Set<String> classNames = new LinkedHashSet<>();
    private final Set<Member> members = new LinkedHashSet<>();

    /** A field or method of another class. */
    record Member(String owner, String name) {}

    private ClassFile(ClassReader reader) {
        reader.accept(new ClassRemapper(type, new Names()), ClassReader.SKIP_FRAMES);
        // If the compiler copies a constant of another class, only the pool names this class.
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int index = 1; index < reader.getItemCount(); index++) {
            int offset = reader.getItem(index);
            if (offset > 0 && reader.readByte(offset - 1) == CLASS_TAG) {
                classNames.add(reader.readUTF8(offset, buffer).replace('/', '.'));
            }
        }
        classNames.removeIf(name -> name.startsWith("["));
    }

    /** @throws IOException if the class has no file, or a file of an unknown format */
    static ClassFile of(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            if (file == null) {
                throw new IOException(type + " has no class file");
            }
            return of(file.readAllBytes());
        }
    }

    /** @throws IOException if the file has an unknown format */
    static ClassFile of(byte[] file) throws IOException {
        try {
            // ASM refuses each Java that is newer than itself, although the parts that we read stay the same.
            byte[] known = file.clone();
            known[MAJOR_VERSION_INDEX] = Opcodes.V25;
            return new ClassFile(new ClassReader(known));
        } catch (RuntimeException malformed) {
            throw new IOException("a class file has an unknown format", malformed);
        }
    }

    /** {@return the names of classes, also in fields and annotations} */
    Set<String> classNames() {
        return classNames;
    }

    Set<Member> members() {
        return members;
    }

    /**
     * Returns the names of the written attributes, for each annotation of this type at a place. Annotations inside of other annotations count too.
     * Reflection shows a written default and a missing attribute alike.
     *
     * @param place the class or method on which the annotation stands
     * @throws IOException if the class has no file, or a file of an unknown format
     */
    public static List<Set<String>> writtenAttributes(AnnotatedElement place, Class<? extends Annotation> annotation)
            throws IOException {
        List<Set<String>> written = new ArrayList<>();
        String descriptor = Type.getDescriptor(annotation);
        if (place instanceof Method method) {
            of(method.getDeclaringClass()).type.methods.stream()
                    .filter(each ->
                            each.name.equals(method.getName()) && each.desc.equals(Type.getMethodDescriptor(method)))
                    .forEach(each -> addAttributes(each.visibleAnnotations, descriptor, written));
        } else {
            addAttributes(of((Class<?>) place).type.visibleAnnotations, descriptor, written);
        }
        return written;
    }

    private static void addAttributes(@Nullable Object value, String descriptor, List<Set<String>> written) {
        if (value instanceof List<?> values) {
            values.forEach(each -> addAttributes(each, descriptor, written));
        } else if (value instanceof AnnotationNode annotation) {
            if (annotation.desc.equals(descriptor)) {
                written.add(namesIn(annotation));
            }
            addAttributes(annotation.values, descriptor, written);
        }
    }

    /** In ASM's list, each name stands before its value. */
    private static Set<String> namesIn(AnnotationNode annotation) {
        Set<String> names = new HashSet<>();
        for (int index = 0; annotation.values != null && index < annotation.values.size(); index += 2) {
            names.add((String) annotation.values.get(index));
        }
        return names;
    }

    /** Notes each name of the file, and changes no name. */
    private final class Names extends Remapper {

        Names() {
            super(Opcodes.ASM9);
        }

        @Override
        public String map(String internalName) {
            classNames.add(internalName.replace('/', '.'));
            return internalName;
        }

        @Override
        public String mapMethodName(String owner, String name, String descriptor) {
            return mapFieldName(owner, name, descriptor);
        }

        @Override
        public String mapFieldName(String owner, String name, String descriptor) {
            if (!owner.equals(type.name)) {
                members.add(new Member(owner.replace('/', '.'), name));
            }
            return name;
        }
    }
}
