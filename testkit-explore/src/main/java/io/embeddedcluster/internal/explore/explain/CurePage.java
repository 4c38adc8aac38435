package io.embeddedcluster.internal.explore.explain;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** The page {@code docs/mistakes.md}, which the jar carries as HTML, so that the link of a cure opens in the user's project. */
final class CurePage {

    private static final String NAME = "mistakes.html";

    private CurePage() {}

    /** {@return the address of a new copy of the page; empty if the folder cannot be written} */
    static Optional<String> copyInto(Path folder) {
        try (InputStream page = Objects.requireNonNull(CurePage.class.getResourceAsStream(NAME), NAME)) {
            return Optional.of(Files.write(Files.createDirectories(folder).resolve(NAME), page.readAllBytes())
                    .toUri()
                    .toString());
        } catch (IOException unwritable) {
            return Optional.empty();
        }
    }
}
