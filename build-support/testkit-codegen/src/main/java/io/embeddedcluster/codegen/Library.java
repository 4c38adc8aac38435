package io.embeddedcluster.codegen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A library of another project that a published jar may contain: one paragraph of {@code libraries.txt}, which explains the fields.
 *
 * @param notice the paragraph, as the NOTICE of a jar shows it
 */
record Library(String notice, String license, List<String> jars, String folder) {

    static List<Library> listedIn(Path file) throws IOException {
        String text = Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
        return Stream.of(text.strip().split("\n{2,}", -1)).map(Library::of).toList();
    }

    private static Library of(String paragraph) {
        return new Library(
                paragraph.replace("\nFolder: ", "\nFolder: " + Licenses.FOLDER),
                field(paragraph, "License: "),
                List.of(field(paragraph, "Jars: ").split(", ", -1)),
                field(paragraph, "Folder: "));
    }

    private static String field(String paragraph, String label) {
        return paragraph
                .lines()
                .filter(line -> line.startsWith(label))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("a library lacks the line \"" + label + "\":\n" + paragraph))
                .substring(label.length());
    }

    boolean hasJar(String fileName) {
        return jars.stream().anyMatch(beginning -> fileName.startsWith(beginning + "-"));
    }
}
