package io.embeddedcluster.internal.explore.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.RecordBuilder;
import io.embeddedcluster.internal.explore.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Draws all conclusions again from the records of real runs. Each file has one run of the corpus, and the conclusions from it. With
 * {@code -Drecords.rewrite}, the test takes the shortest record for each combination of conclusions from the last runs of the corpus.
 */
class SavedRunsTest {

    static final Gson GSON = new GsonBuilder()
            .registerTypeAdapter(Duration.class, (JsonDeserializer<Duration>)
                    (json, type, context) -> Duration.parse(json.getAsString()))
            .registerTypeAdapter(WorkKind.class, (JsonDeserializer<WorkKind>) (json, type, context) ->
                    context.deserialize(json, json.getAsJsonObject().has("api") ? StepName.class : Place.class))
            .registerTypeAdapter(Difference.class, (JsonDeserializer<Difference>)
                    (json, type, context) -> RecordBuilder.difference(Difference.Harm.valueOf(
                            json.getAsJsonObject().get("harm").getAsString())))
            .create();

    private static final Path FOLDER = Path.of("src", "test", "resources", "saved-runs");
    private static final Path OF_CORPUS = Path.of("..", "testkit-examples", "target", "corpus");
    private static final int VERSION = 2;
    private static final int MOST_LINES = 300;

    /** @param asShown null if the test has passed */
    private record Conclusions(
            Judgment judgment, Evidence evidence, @Nullable Evidence asShown, String signature) {

        static Conclusions of(RunRecord record) {
            Optional<FailedTest> failed = FailedTest.of(record);
            Evidence evidence = Evidence.of(record);
            return new Conclusions(
                    Judge.of(evidence, false),
                    evidence,
                    failed.map(FailedTest::withoutUnaskedWork)
                            .filter(shown -> !shown.equals(evidence))
                            .orElse(null),
                    failed.map(FailedTest::signature).orElse(""));
        }

        /** {@return a name that is equal for the same conclusions about other data} */
        String kind() {
            return Stream.of(
                            Stream.of(judgment.name(), evidence.ending().name()),
                            Stream.of("hit-test").filter(any -> evidence.hasHitTest()),
                            Stream.of("early").filter(any -> evidence.wasEarly()),
                            Stream.of("work-left").filter(any -> evidence.hasWorkLeft()),
                            Stream.of("finding")
                                    .filter(any -> !evidence.findings().isEmpty()),
                            Stream.of("unasked").filter(any -> asShown != null),
                            evidence.differences().stream()
                                    .limit(1)
                                    .map(difference -> difference.harm().name()))
                    .flatMap(words -> words)
                    .map(word -> word.toLowerCase(Locale.ROOT).replace('_', '-'))
                    .collect(Collectors.joining("."));
        }
    }

    private record SavedRun(int version, String entry, Conclusions conclusions, RunRecord record) {}

    @BeforeAll
    static void rewrite() throws IOException {
        if (System.getProperty("records.rewrite") == null) {
            return;
        }
        Map<String, String> shortest = new TreeMap<>();
        for (Path file : filesIn(OF_CORPUS, ".jsonl")) {
            for (String line : Files.readAllLines(file)) {
                SavedCase saved = GSON.fromJson(line, SavedCase.class);
                Conclusions conclusions = Conclusions.of(saved.record());
                assertThat(withoutTexts(tree(conclusions.evidence())))
                        .as("the evidence that the run itself has had")
                        .isEqualTo(withoutTexts(tree(saved.runs().first())));
                String entry = file.getFileName().toString().replace(".jsonl", "");
                String text =
                        ReadableJson.of(SavedCase.json(new SavedRun(VERSION, entry, conclusions, saved.record())));
                shortest.merge(
                        conclusions.kind(), text, (known, other) -> known.length() <= other.length() ? known : other);
            }
        }
        shortest.values().removeIf(text -> text.lines().count() > MOST_LINES);
        Files.createDirectories(FOLDER);
        for (Map.Entry<String, String> run : shortest.entrySet()) {
            Files.writeString(FOLDER.resolve(run.getKey() + ".json"), run.getValue());
        }
    }

    private static List<Path> filesIn(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }

    static List<Path> files() throws IOException {
        return filesIn(FOLDER, ".json");
    }

    /** {@return a record as its file has it} */
    private static JsonElement tree(Record part) {
        return JsonParser.parseString(ReadableJson.of(SavedCase.json(part)));
    }

    private static JsonElement withoutTexts(JsonElement part) {
        if (part instanceof JsonObject object) {
            object.keySet().removeAll(Set.of("words", "signature"));
            object.asMap().values().forEach(SavedRunsTest::withoutTexts);
        } else if (part instanceof JsonArray array) {
            array.forEach(SavedRunsTest::withoutTexts);
        }
        return part;
    }

    private static void assertSameConclusions(Path file, UnaryOperator<JsonElement> view) throws IOException {
        JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        SavedRun saved = GSON.fromJson(json, SavedRun.class);

        assertThat(saved.version()).isEqualTo(VERSION);
        assertThat(view.apply(tree(Conclusions.of(saved.record()))))
                .as(saved.entry())
                .isEqualTo(view.apply(json.get("conclusions")));
    }

    /** No new wording may fail this test. */
    @ParameterizedTest
    @MethodSource("files")
    void recordKeepsItsConclusions(Path file) throws IOException {
        assertSameConclusions(file, SavedRunsTest::withoutTexts);
    }

    @ParameterizedTest
    @MethodSource("files")
    void recordKeepsItsTexts(Path file) throws IOException {
        assertSameConclusions(file, UnaryOperator.identity());
    }
}
