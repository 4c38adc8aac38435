package io.embeddedcluster.corpus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the results of the corpus in files, so that several JVMs can share the work. Each measure of each entry has one file. */
final class Ledger {

    private static final Path FOLDER = Path.of("target", "corpus");

    /** A file has one line for each try, which begins with the result. The lines below it explain the try. */
    enum Measure {
        /** The seconds until the find, or {@code no}. */
        FIND,
        /** As all further measures: {@code yes} or {@code no}. */
        TWIN_PASSES,
        CODE_FAILS,
        CODE_FAILS_ON_REAL_SERVERS,
        TWIN_PASSES_ON_REAL_SERVERS,
        CHAOS_FAILS
    }

    private Ledger() {}

    private static String name(Class<?> entry) {
        return entry.getName().substring(entry.getPackageName().length() + 1);
    }

    private static Path file(Class<?> entry, Measure measure) {
        return FOLDER.resolve(name(entry) + "." + measure.name().toLowerCase(Locale.ROOT) + ".txt");
    }

    /** {@return the file for the records of the runs of an entry, in a folder that exists} */
    static Path records(Class<?> entry, Variant variant) {
        try {
            return Files.createDirectories(FOLDER).resolve(name(entry) + "." + variant + ".jsonl");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void add(Class<?> entry, Measure measure, String result, List<String> explanations) throws IOException {
        Files.createDirectories(FOLDER);
        Files.write(
                file(entry, measure),
                Stream.concat(
                                Stream.of(result),
                                explanations.stream().flatMap(String::lines).map(line -> "  " + line))
                        .toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** {@return the whole file; empty if this measure has not run} */
    static Optional<String> text(Class<?> entry, Measure measure) {
        try {
            return Files.exists(file(entry, measure))
                    ? Optional.of(Files.readString(file(entry, measure)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> tries(Class<?> entry, Measure measure) {
        return text(entry, measure).stream()
                .flatMap(String::lines)
                .filter(line -> !line.startsWith(" "))
                .toList();
    }
}
