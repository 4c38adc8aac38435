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

/** The classes and members that one class file names. The format is in section 4.4 of the Java Virtual Machine Specification. */
final class ConstantPool {
    private static final int HEAD_BYTES = 8;
    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;

    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([\\p{javaJavaIdentifierPart}/]+)[;<]");

    private final int[] tags;
    private final int[] nameIndexes;

    private final int[] ownerIndexes;
    private final String[] texts;

    /** A field or method that a class uses. */
    record Member(String owner, String name) {}

    /** Reads the beginning of a class file, up to the end of the pool. */
    ConstantPool(DataInputStream in) throws IOException {
        in.skipNBytes(HEAD_BYTES);
        int count = in.readUnsignedShort();
        tags = new int[count];
        nameIndexes = new int[count];

        ownerIndexes = new int[count];
        texts = new String[count];
        for (int index = 1; index < count; index++) {
            tags[index] = in.readUnsignedByte();
            switch (tags[index]) {
                case TEXT -> texts[index] = in.readUTF();
                case CLASS -> nameIndexes[index] = in.readUnsignedShort();

                case FIELD, METHOD, INTERFACE_METHOD -> {
                    ownerIndexes[index] = in.readUnsignedShort();
                    nameIndexes[index] = in.readUnsignedShort();
                }
                case NAME_AND_TYPE -> {
                    nameIndexes[index] = in.readUnsignedShort();
                    in.skipNBytes(2);
                }
                case 8, 16, 19, 20 -> in.skipNBytes(2); // String, MethodType, Module, Package
                case 15 -> in.skipNBytes(3); // MethodHandle
                case 3, 4, 17, 18 -> in.skipNBytes(4); // numbers, Dynamic, InvokeDynamic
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
        try (DataInputStream file = open(type)) {
            return new ConstantPool(file);
        }
    }

    /** @throws IOException if the class has no file */
    static DataInputStream open(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file == null) {
                throw new IOException(type + " has no class file");
            }
            return new DataInputStream(new ByteArrayInputStream(file.readAllBytes()));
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

    List<Member> members() {
        return IntStream.of(FIELD, METHOD, INTERFACE_METHOD)
                .flatMap(this::indexesOf)
                .mapToObj(index -> new Member(className(ownerIndexes[index]), texts[nameIndexes[nameIndexes[index]]]))
                .toList();
    }

    String text(int index) {
        return texts[index];
    }

    private IntStream indexesOf(int tag) {
        return IntStream.range(0, tags.length).filter(index -> tags[index] == tag);
    }

    private String className(int index) {
        return texts[nameIndexes[index]].replace('/', '.');
    }
}
