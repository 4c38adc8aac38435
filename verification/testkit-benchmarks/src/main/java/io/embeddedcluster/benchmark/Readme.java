package io.embeddedcluster.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;

/** The README of this module. The results are between markers, and there is a plot next to the page. */
final class Readme {

    private final Path module;

    Readme(Path module) {
        this.module = module;
    }

    /** Replaces one table on the page, and the highlights in the project's README. */
    void write(Table table, Results results) throws IOException {
        String picture = "";
        if (table == Table.RESULTS) {
            Files.writeString(module.resolve("results.svg"), Plot.of(results));
            picture = "![How many times better the testkit is](results.svg)\n\n";
        }
        write(table, picture + MarkdownTable.of(results));
    }

    /** Replaces one table on the page with this Markdown, and renews the highlights. */
    void write(Table table, String markdown) throws IOException {
        int cores = Runtime.getRuntime().availableProcessors();
        replace(
                module.resolve("README.md"),
                table.toString(),
                String.format(
                        Locale.ROOT,
                        "Measured on %s, with %s and JDK %s.%n%n%s",
                        LocalDate.now(ZoneOffset.UTC),
                        cores == 1 ? "1 core" : cores + " cores",
                        Runtime.version().feature(),
                        markdown));
        String page = Files.readString(module.resolve("README.md"));
        replace(module.resolve("../../README.md"), "results", Highlights.of(page));
    }

    private static void replace(Path page, String marker, String results) throws IOException {
        String text = Files.readString(page);
        String begin = "<!-- " + marker + " -->\n";
        Files.writeString(
                page,
                text.substring(0, text.indexOf(begin))
                        + begin
                        + results
                        + text.substring(text.indexOf("<!-- end of " + marker + " -->\n")));
    }
}
