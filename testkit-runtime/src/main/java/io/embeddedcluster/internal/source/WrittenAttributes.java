package io.embeddedcluster.internal.source;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads which attributes of an annotation the source code has written. Reflection shows a written default and a missing attribute alike.
 *
 * @spec https://docs.oracle.com/javase/specs/jvms/se17/html/jvms-4.html The class File Format, sections 4.1 and 4.7.16
 */
public final class WrittenAttributes {

    private final DataInputStream in;
    private final ConstantPool pool;
    private final String descriptor;
    private final List<Set<String>> written = new ArrayList<>();

    private WrittenAttributes(DataInputStream in, Class<? extends Annotation> annotation) throws IOException {
        this.in = in;
        this.pool = new ConstantPool(in);
        this.descriptor = annotation.descriptorString();
    }

    /**
     * Returns the names of the written attributes, for each annotation of this type at a place. Annotations inside of other annotations count too.
     *
     * @param place the class or method on which the annotation stands
     * @throws IOException if the class has no file, or a file of an unknown format
     */
    public static List<Set<String>> of(AnnotatedElement place, Class<? extends Annotation> annotation)
            throws IOException {
        Class<?> type = place instanceof Method method ? method.getDeclaringClass() : (Class<?>) place;
        try (DataInputStream in = ConstantPool.open(type)) {
            return new WrittenAttributes(in, annotation).read(place instanceof Method method ? signature(method) : "");
        }
    }

    private static String signature(Method method) {
        return method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString();
    }

    /** @param method empty for the class itself */
    private List<Set<String>> read(String method) throws IOException {
        in.skipNBytes(6); // flags, class, superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        readMembers(method); // fields
        readMembers(method);
        readAttributes(method.isEmpty());
        return written;
    }

    private void readMembers(String wanted) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipNBytes(2); // flags
            readAttributes((text() + text()).equals(wanted));
        }
    }

    private void readAttributes(boolean isWanted) throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String name = text();
            int length = in.readInt();
            if (isWanted && name.equals("RuntimeVisibleAnnotations")) {
                for (int annotations = in.readUnsignedShort(); annotations > 0; annotations--) {
                    readAnnotation(text());
                }
            } else {
                in.skipNBytes(length);
            }
        }
    }

    private void readAnnotation(String type) throws IOException {
        Set<String> names = new HashSet<>();
        if (type.equals(descriptor)) {
            written.add(names);
        }
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            names.add(text());
            readValue();
        }
    }

    private void readValue() throws IOException {
        int tag = in.readUnsignedByte();
        int first = in.readUnsignedShort();
        switch (tag) {
            case 'e' -> in.skipNBytes(2);
            case '@' -> readAnnotation(pool.text(first));
            case '[' -> {
                for (int left = first; left > 0; left--) {
                    readValue();
                }
            }
            default -> {} // A constant or a class has only one index.
        }
    }

    private String text() throws IOException {
        return pool.text(in.readUnsignedShort());
    }
}
