package io.embeddedcluster.internal.source;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The classes that one class file names. The format is in section 4.4 of the Java Virtual Machine Specification. */
final class ConstantPool {
    private static final int HEAD_BYTES = 8;
    private static final int TEXT = 1;
    private static final int CLASS = 7;

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([\\p{javaJavaIdentifierPart}/]+)[;<]");

    private final int[] tags;
    private final int[] nameIndexes;

    private final String[] texts;

    private ConstantPool(DataInputStream in) throws IOException {
        in.skipNBytes(HEAD_BYTES);
        int count = in.readUnsignedShort();
        tags = new int[count];
        nameIndexes = new int[count];

        texts = new String[count];
        for (int index = 1; index < count; index++) {
            tags[index] = in.readUnsignedByte();
            switch (tags[index]) {
                case TEXT -> texts[index] = in.readUTF();
                case CLASS -> nameIndexes[index] = in.readUnsignedShort();

                case 8, 16, 19, 20 -> in.skipNBytes(2); // String, MethodType, Module, Package
                case 15 -> in.skipNBytes(3); // MethodHandle
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4); // numbers, members, Dynamic, InvokeDynamic
                case 5, 6 -> {
                    in.skipNBytes(8);
                    index++; // A Long or a Double takes two entries.
                }
                default -> throw new IOException("unknown tag of a constant: " + tags[index]);
            }
        }
    }

    /** @throws IOException if the class has no file, or a file of an unknown format */
    static ConstantPool of(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file == null) {
                throw new IOException(type + " has no class file");
            }
            return of(file.readAllBytes());
        }
    }

    /** @throws IOException if the file has an unknown format */
    static ConstantPool of(byte[] file) throws IOException {
        return new ConstantPool(new DataInputStream(new ByteArrayInputStream(file)));
    }

    /** {@return the names of classes, also in fields and annotations} A text can look like such a name. */
    List<String> classNames() {
        Stream<String> ofDescriptors = Stream.of(texts)
                .filter(Objects::nonNull)
                .flatMap(text -> IN_DESCRIPTOR.matcher(text).results())
                .map(match -> match.group(1).replace('/', '.'));
        return Stream.concat(indexesOf(CLASS).mapToObj(this::className), ofDescriptors)
                .filter(name -> !name.startsWith("["))
                .distinct()
                .toList();
    }

    private IntStream indexesOf(int tag) {
        return IntStream.range(0, tags.length).filter(index -> tags[index] == tag);
    }

    private String className(int index) {
        return texts[nameIndexes[index]].replace('/', '.');
    }
}
