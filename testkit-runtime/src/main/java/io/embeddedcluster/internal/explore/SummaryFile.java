package io.embeddedcluster.internal.explore;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes and reads the file in which tools find the {@link Summary} of an exploration. */
public final class SummaryFile {

    /** The end of the name of each such file. */
    public static final String ENDING = ".exploration.json";

    private static final String FORMAT = "embedded-cluster-exploration";

    /** Rises if a field of the file changes its meaning or goes. Readers must ignore fields that they do not know. */
    private static final int VERSION = 1;

    private SummaryFile() {}

    static String json(Summary summary) {
        JsonObject all = new JsonObject();
        all.addProperty("format", FORMAT);
        all.addProperty("version", VERSION);
        all.addProperty("test", summary.test());
        all.addProperty("shard", summary.shard().toString());
        all.addProperty("runs", summary.runCount());
        all.addProperty("millis", summary.time().toMillis());
        if (!summary.obstacle().isEmpty()) {
            all.addProperty("obstacle", summary.obstacle());
        }
        if (!summary.remarks().isEmpty()) {
            JsonArray remarks = new JsonArray();
            summary.remarks().forEach(remarks::add);
            all.add("remarks", remarks);
        }
        JsonArray cases = new JsonArray();
        summary.rows().forEach(row -> cases.add(json(row)));
        all.add("cases", cases);
        return new GsonBuilder()
                        .setPrettyPrinting()
                        .disableHtmlEscaping()
                        .create()
                        .toJson(all) + "\n";
    }

    private static JsonObject json(Summary.Row row) {
        JsonObject json = new JsonObject();
        json.addProperty("name", row.name());
        JsonArray faults = new JsonArray();
        for (ArmedFault.Aim aim : row.aims()) {
            JsonObject fault = new JsonObject();
            fault.addProperty("moment", aim.moment());
            fault.addProperty("call", aim.call());
            fault.addProperty("fault", aim.fault());
            faults.add(fault);
        }
        json.add("faults", faults);
        json.addProperty("result", row.result().name());
        json.addProperty("failure", row.failure());
        if (row.triedAgo() > 0) {
            json.addProperty("triedAgo", row.triedAgo());
        }
        return json;
    }

    /**
     * Reads a file of this release or of an earlier release.
     *
     * @throws IllegalArgumentException if the file is damaged, or has another format or a newer version
     */
    public static Summary read(Path file) throws IOException {
        try (Reader text = SavedText.reader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            JsonObject all = JsonParser.parseReader(text).getAsJsonObject();
            if (!field(all, "format").getAsString().equals(FORMAT)
                    || field(all, "version").getAsInt() != VERSION) {
                throw new IllegalArgumentException(
                        "format " + field(all, "format") + ", version " + field(all, "version"));
            }
            return new Summary(
                    field(all, "test").getAsString(),
                    Shard.parse(field(all, "shard").getAsString()),
                    field(all, "runs").getAsInt(),
                    Duration.ofMillis(field(all, "millis").getAsLong()),
                    objects(all, "cases").map(SummaryFile::row).toList(),
                    all.has("obstacle") ? field(all, "obstacle").getAsString() : "",
                    all.has("remarks")
                            ? elements(all, "remarks")
                                    .map(JsonElement::getAsString)
                                    .toList()
                            : List.of());
        } catch (JsonParseException
                | IllegalArgumentException
                | IllegalStateException
                | UnsupportedOperationException damage) {
            throw new IllegalArgumentException(
                    file + ": "
                            + String.valueOf(damage.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse("") + " (expected: a whole file of the format " + FORMAT + ", version "
                            + VERSION + ")",
                    damage);
        }
    }

    private static Summary.Row row(JsonObject json) {
        List<ArmedFault.Aim> aims = objects(json, "faults")
                .map(fault -> new ArmedFault.Aim(
                        field(fault, "moment").getAsString(),
                        field(fault, "call").getAsInt(),
                        field(fault, "fault").getAsString()))
                .toList();
        if (aims.isEmpty()) {
            throw new IllegalArgumentException("a case has no fault");
        }
        return new Summary.Row(
                field(json, "name").getAsString(),
                aims,
                Result.valueOf(field(json, "result").getAsString()),
                field(json, "failure").getAsString(),
                json.has("triedAgo") ? field(json, "triedAgo").getAsInt() : 0);
    }

    private static Stream<JsonObject> objects(JsonObject json, String name) {
        return elements(json, name).map(JsonElement::getAsJsonObject);
    }

    private static Stream<JsonElement> elements(JsonObject json, String name) {
        return field(json, name).getAsJsonArray().asList().stream();
    }

    private static JsonElement field(JsonObject json, String name) {
        return Optional.ofNullable(json.get(name))
                .orElseThrow(() -> new IllegalArgumentException("the field " + name + " is missing"));
    }
}
