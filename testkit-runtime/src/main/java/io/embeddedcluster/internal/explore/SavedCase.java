package io.embeddedcluster.internal.explore;

import com.google.gson.GsonBuilder;
import io.embeddedcluster.internal.explore.judge.Confirmation;
import io.embeddedcluster.internal.explore.judge.Controls;
import io.embeddedcluster.internal.explore.judge.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** The records of one case with its result. The corpus saves them, so that a changed judge can read them without any run. */
record SavedCase(Confirmation runs, Controls controls, Result result) {

    /** Adds one line to the file that the settings name, if they name a file. */
    void save(ExplorationSpec spec) {
        if (spec.records().isPresent()) {
            try {
                Files.writeString(
                        spec.records().get(),
                        new GsonBuilder().disableHtmlEscaping().create().toJson(this) + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
