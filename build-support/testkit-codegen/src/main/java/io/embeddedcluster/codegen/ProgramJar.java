package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Puts a shell script in front of a jar, so that the file is a program and still a jar.
 *
 * <p>A zip archive names the place of each file as an offset from the beginning. {@code java -jar} copes with offsets that ignore
 * the script, but {@code javac} does not. So this class adds the script's length to each offset.
 *
 * @spec https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT .ZIP File Format Specification
 */
public final class ProgramJar {

    private static final int FILE_HEADER = 0x02014b50;
    private static final int FILE_HEADER_BYTES = 46;
    private static final int FILE_HEADER_LENGTHS = 28;
    private static final int FILE_HEADER_OFFSET = 42;

    private static final int DIRECTORY_END = 0x06054b50;
    private static final int DIRECTORY_END_BYTES = 22;
    private static final int DIRECTORY_END_OFFSET = 16;

    private ProgramJar() {}

    /**
     * Runs the build step.
     *
     * @param arguments the script, and the jar, which is replaced and made executable
     * @throws IOException if a file cannot be read or written
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            throw new IllegalArgumentException("expected: <script> <jar>");
        }
        byte[] script = Files.readAllBytes(Path.of(arguments[0]));
        Path jar = Path.of(arguments[1]);
        byte[] archive = Files.readAllBytes(jar);
        ByteBuffer program = ByteBuffer.allocate(script.length + archive.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(script)
                .put(archive);
        moveOffsets(program, script.length);
        Files.write(jar, program.array());
        if (jar.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static void moveOffsets(ByteBuffer program, int distance) {
        int end = program.capacity() - DIRECTORY_END_BYTES;
        require(program, end, DIRECTORY_END);
        int header = move(program, end + DIRECTORY_END_OFFSET, distance);
        while (header < end) {
            require(program, header, FILE_HEADER);
            move(program, header + FILE_HEADER_OFFSET, distance);
            int lengths = header + FILE_HEADER_LENGTHS; // of the name, the extra field and the comment
            header += FILE_HEADER_BYTES
                    + Short.toUnsignedInt(program.getShort(lengths))
                    + Short.toUnsignedInt(program.getShort(lengths + 2))
                    + Short.toUnsignedInt(program.getShort(lengths + 4));
        }
    }

    private static int move(ByteBuffer program, int place, int distance) {
        int moved = Math.addExact(program.getInt(place), distance);
        program.putInt(place, moved);
        return moved;
    }

    /** Checks the signature of a structure. A Zip64 archive, or an archive with a comment, has something else at this place. */
    private static void require(ByteBuffer program, int place, int signature) {
        if (program.getInt(place) != signature) {
            throw new IllegalArgumentException("no plain zip archive: byte " + place + " is not the beginning of 0x"
                    + Integer.toHexString(signature));
        }
    }
}
