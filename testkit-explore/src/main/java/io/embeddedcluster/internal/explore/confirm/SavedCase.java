package io.embeddedcluster.internal.explore.confirm;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One case with its result. The corpus saves it, so that a changed judge can read it without any run.
 *
 * @param result its name
 * @param record of the first run; null if no file is to get the case
 */
record SavedCase(
        Confirmation runs,
        Controls controls,
        String result,
        @Nullable RunRecord record) {

    /** Adds one line to the file that the settings name, if they name a file. */
    void save(ExplorationSpec spec) {
        if (spec.records().isPresent()) {
            try {
                Files.writeString(
                        spec.records().get(), json(this) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static String json(Record saved) {
        return new GsonBuilder()
                .registerTypeAdapter(Duration.class, (JsonSerializer<Duration>)
                        (time, type, context) -> new JsonPrimitive(time.toString()))
                .registerTypeHierarchyAdapter(
                        Difference.class, (JsonSerializer<Difference>) (difference, type, context) -> json(difference))
                .enableComplexMapKeySerialization()
                .disableHtmlEscaping()
                .create()
                .toJson(saved);
    }

    /** The judge reads only the harm. The record has the data from which the other parts follow. */
    private static JsonObject json(Difference difference) {
        JsonObject json = new JsonObject();
        json.addProperty("harm", difference.harm().name());
        json.addProperty("words", difference.words());
        return json;
    }
}
