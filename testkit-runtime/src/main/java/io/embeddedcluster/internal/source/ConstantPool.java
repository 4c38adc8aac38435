package io.embeddedcluster.internal.source;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the classes that a class file names. The format is in section 4.4 of the Java Virtual Machine Specification. */
final class ConstantPool {

    private static final int HEAD_BYTES = 8;
    private static final Pattern CLASS_NAME = Pattern.compile(
            "(?:^(?!L.*;)|L)([\\p{javaJavaIdentifierPart}]+/[\\p{javaJavaIdentifierPart}/]+)(?:$|[;<])");

    private ConstantPool() {}

    /** {@return the names of classes, also in fields and annotations; none if the file cannot be read} A text can look like such a name. */
    static List<String> classNames(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null
                    ? List.of()
                    : texts(new DataInputStream(new BufferedInputStream(file))).stream()
                            .flatMap(text -> CLASS_NAME.matcher(text).results())
                            .map(match -> match.group(1).replace('/', '.'))
                            .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        in.skipNBytes(HEAD_BYTES);
        for (int left = in.readUnsignedShort() - 1; left > 0; left--) {
            switch (in.readUnsignedByte()) {
                case 1 -> texts.add(in.readUTF());
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2); // Class, String, MethodType, Module, Package
                case 15 -> in.skipNBytes(3); // MethodHandle
                case 5, 6 -> {
                    in.skipNBytes(8);
                    left--; // A Long or a Double takes two entries.
                }
                default -> in.skipNBytes(4);
            }
        }
        return texts;
    }
}
