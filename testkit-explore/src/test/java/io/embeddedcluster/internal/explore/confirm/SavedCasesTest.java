package io.embeddedcluster.internal.explore.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.embeddedcluster.internal.explore.judge.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Judges the evidence that the corpus and its twins have left. Each line has the name of an entry with its variant, and one {@link SavedCase}. */
class SavedCasesTest {

    private static final Path FILE = Path.of("src", "test", "resources", "corpus-records.txt");
    private static final Path OF_CORPUS = Path.of("..", "testkit-examples", "target", "corpus");
    private static final String VERSION = "version 1";
    private static final String ENDING = ".jsonl";

    /** No rule reads words or the text of a symptom, so the file keeps each case only once. */
    @BeforeAll
    static void rewrite() throws IOException {
        if (System.getProperty("records.rewrite") != null) {
            Set<String> lines = new LinkedHashSet<>(List.of(VERSION));
            try (Stream<Path> files = Files.list(OF_CORPUS)) {
                for (Path file : files.filter(each -> each.toString().endsWith(ENDING))
                        .sorted()
                        .toList()) {
                    String entry = file.getFileName().toString().replace(ENDING, "");
                    Files.readAllLines(file).forEach(line -> lines.add(entry + " " + shortened(line)));
                }
            }
            Files.write(FILE, lines);
        }
    }

    private static String shortened(String line) {
        String bare = line.replaceFirst(",\"record\":\\{\"usual\".*", "}")
                .replaceAll(
                        ",\"words\":\"(\\\\.|[^\"\\\\])*+\"|Symptom\\[type=class [a-z0-9.]*|, anomaly=Optional", "");
        return bare.contains("\"repeats\":[]") ? bare.replaceFirst("\"controls\":\\{.*?}", "\"controls\":{}") : bare;
    }

    private static Map<String, List<SavedCase>> cases(String variant) throws IOException {
        List<String> lines = Files.readAllLines(FILE);
        assertThat(lines).startsWith(VERSION);
        Gson gson = SavedRunsTest.GSON;
        return lines.stream()
                .skip(1)
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts[0].endsWith(variant))
                .collect(Collectors.groupingBy(
                        parts -> parts[0],
                        Collectors.mapping(parts -> gson.fromJson(parts[1], SavedCase.class), Collectors.toList())));
    }

    /** A suspicion that lacks its further runs counts as a find. */
    private static Result judge(SavedCase saved) {
        return saved.runs().result(saved.controls(), true).orElseGet(saved.runs()::suspicion);
    }

    @Test
    void eachSavedCaseKeepsItsResult() throws IOException {
        assertThat(cases(""))
                .isNotEmpty()
                .allSatisfy((entry, all) -> assertThat(all)
                        .as(entry)
                        .allMatch(saved -> judge(saved).name().equals(saved.result())));
    }

    @Test
    void noTwinIsBlamed() throws IOException {
        assertThat(cases(".CORRECT"))
                .isNotEmpty()
                .allSatisfy((entry, all) -> assertThat(all)
                        .as(entry)
                        .noneMatch(saved -> judge(saved).isFind()));
    }

    @Test
    void nineOfTenBugsAreFound() throws IOException {
        Map<String, List<SavedCase>> wrong = cases(".WRONG");

        assertThat(wrong.keySet())
                .isNotEmpty()
                .filteredOn(entry -> wrong.get(entry).stream()
                        .noneMatch(saved -> judge(saved).isFind()))
                .hasSizeLessThanOrEqualTo(wrong.size() / 10);
    }
}
