package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.text.Shown;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the end of a file into which a process has written. */
public final class ProcessOutput {
    private static final int MOST_BYTES = 64 * 1024;

    private ProcessOutput() {}

    /** {@return the last lines that have text, without secrets, colours, and the lines of npm itself} */
    public static List<String> lastLines(Path file, int mostLines) {
        try (InputStream in = new FileInputStream(file.toFile())) {
            in.skipNBytes(Math.max(0, Files.size(file) - MOST_BYTES));
            List<String> lines = Shown.output(new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8)
                            .replace("\r\n", "\n")
                            .replace('\r', '\n'))
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("npm "))
                    .toList();
            return lines.subList(Math.max(0, lines.size() - mostLines), lines.size());
        } catch (IOException e) {
            return List.of(file + " cannot be read: " + e);
        }
    }
}
