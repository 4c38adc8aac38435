package io.embeddedcluster.internal.explore.summary;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.bridge.Explorer;
import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes and reads the file in which tools find the {@link Summary} of an exploration. */
public final class SummaryFile {

    /** The end of the name of each such file. */
    public static final String ENDING = Explorer.SUMMARY_ENDING;

    private static final String FORMAT = "embedded-cluster-exploration";

    /** Rises if a field of the file changes its meaning or goes. Readers must ignore fields that they do not know. */
    private static final int VERSION = 1;

    private SummaryFile() {}

    /** {@return the text of the file} */
    public static String json(Summary summary) {
        JsonObject all = new JsonObject();
        // Reference formats#explorationjson: `format` | always the text `embedded-cluster-exploration`
        all.addProperty("format", FORMAT);
        // Reference formats#explorationjson: `version` | the version of this file format, at present 1
        all.addProperty("version", VERSION);
        // Reference formats#explorationjson: `test` | the test method or the command that was explored
        all.addProperty("test", summary.test());
        // Reference formats#explorationjson: `shard` | the part of the exploration that this CI job has run. `2/8`
        // means the second of eight parts, and `1/1` means the whole exploration
        all.addProperty("shard", summary.shard().toString());
        // Reference formats#explorationjson: `runs`, `millis` | how many times the exploration has run the test, and
        // how many milliseconds this took
        all.addProperty("runs", summary.runCount());
        all.addProperty("millis", summary.time().toMillis());
        // Reference formats#explorationjson: `obstacle`, optional | why the test was not explored
        if (!summary.obstacle().isEmpty()) {
            all.addProperty("obstacle", summary.obstacle());
        }
        // Reference formats#explorationjson: `flaky`, optional | if the test sometimes fails without any fault: the
        // report about this, which begins with `FLAKY`
        if (summary.isFlaky()) {
            all.addProperty("flaky", summary.flakiness());
        }
        // Reference formats#explorationjson: `remarks`, optional | the remarks that the exploration has printed in its
        // summary, such as why its runs could not work in parallel
        addTexts(all, "remarks", summary.remarks());
        // Reference formats#explorationjson: `untriedKinds`, optional | the kinds of faults that the exploration could
        // not try with this test, each with the reason
        addTexts(all, "untriedKinds", summary.untriedKinds());
        // Reference formats#explorationjson: `bySwitch`, optional | true if the test is an ordinary test that
        // `-Dembeddedcluster.explore=true` has explored, and not an `@ExploreTest`
        if (summary.isBySwitch()) {
            all.addProperty("bySwitch", true);
        }
        // Reference formats#explorationjson: `cases` | a list of [cases](#fields-of-a-case): the runs of the test, each
        // with a certain fault at a certain request
        JsonArray cases = new JsonArray();
        summary.rows().forEach(row -> cases.add(json(row)));
        all.add("cases", cases);
        return new GsonBuilder()
                        .setPrettyPrinting()
                        .disableHtmlEscaping()
                        .create()
                        .toJson(all) + "\n";
    }

    private static void addTexts(JsonObject json, String name, List<String> texts) {
        if (!texts.isEmpty()) {
            JsonArray array = new JsonArray();
            texts.forEach(array::add);
            json.add(name, array);
        }
    }

    private static List<String> texts(JsonObject json, String name) {
        return json.has(name)
                ? elements(json, name).map(JsonElement::getAsString).toList()
                : List.of();
    }

    /** {@return the value of the field {@code result}, which has only the ten names that the first readers of this version know} */
    private static String firstName(Result result) {
        return switch (result.name()) {
            case "VIOLATION", "DEADLINE" -> "FOUND";
            case "SAME_VIOLATION", "SAME_DEADLINE", "ACCEPTED" -> "SAME_FAILURE";
            case "NOT_REPEATED", "POSTPONED", "FLAKY", "NOT_IN_REAL_TIME" -> "NOT_REPEATED";
            case "REACHED_THE_TEST", "START_FAILED", "NO_WITNESS" -> "REACHED_THE_TEST";
            case "JUDGED_EARLY", "ASSUMES_TIME", "FAULT_LASTED" -> "JUDGED_EARLY";
            case "NOT_REACHED", "NO_TARGET" -> "NOT_REACHED";
            case "REPORTED_FAILURE", "FELL_BACK" -> "PASSED";
            case "PASSED", "NOT_TRIED", "SPARED" -> result.name();
            default -> "UNKNOWN";
        };
    }

    /** A file of an earlier release has no reason, and a later release can have new reasons. */
    private static Result result(JsonObject json) {
        String first = field(json, "result").getAsString();
        String reason = json.has("reason") ? field(json, "reason").getAsString() : first;
        List<Result> possible = Result.all().stream()
                .filter(result -> firstName(result).equals(first))
                .toList();
        return Stream.of(reason, first)
                .flatMap(
                        name -> possible.stream().filter(result -> result.name().equals(name)))
                .findFirst()
                .or(() -> possible.stream().findFirst())
                .orElseThrow(() -> new IllegalArgumentException("the result " + first + " is unknown"));
    }

    private static JsonObject json(Summary.Row row) {
        JsonObject json = new JsonObject();
        // Reference formats#fields-of-a-case: `name` | the name of the case, such as `lose-answer at the middle INCR of
        // key count`
        json.addProperty("name", row.name());
        // Reference formats#fields-of-a-case: `faults` | the injected faults. Each has three fields: `moment` is the
        // kind of request, such as `INSERT into shipments`; `call` says which of these requests was hit, such as 2 for
        // the second; `fault` is the name of the fault
        JsonArray faults = new JsonArray();
        for (ArmedFault.Aim aim : row.aims()) {
            JsonObject fault = new JsonObject();
            fault.addProperty("moment", aim.moment());
            fault.addProperty("call", aim.call());
            fault.addProperty("fault", aim.fault());
            faults.add(fault);
        }
        json.add("faults", faults);
        // Reference formats#fields-of-a-case: `result` | the result of the case, with the names that older releases
        // used. New tools should read the result from the field `class` instead. The values are `PASSED`, `FOUND`,
        // `SAME_FAILURE`, `NOT_REPEATED`, `REACHED_THE_TEST`, `JUDGED_EARLY`, `UNKNOWN`, `NOT_REACHED`, `NOT_TRIED` and
        // `SPARED`
        json.addProperty("result", firstName(row.result()));
        // Reference formats#fields-of-a-case: `failure` | the text of the test's failure under these faults
        json.addProperty("failure", row.failure());
        // Reference formats#fields-of-a-case: `class` | the result: `PASSED`, `VIOLATION`, `DEADLINE`, `ACCEPTED`,
        // `UNKNOWN` or `NOT_TRIED`. `DEADLINE` is a bug in which the test has waited in vain for its result, and
        // `VIOLATION` is any other bug. `UNKNOWN` means that the run neither proves nor excludes a bug. Files of older
        // releases lack this field; [the command `merge`](programs.md#explorations), which joins result files, treats
        // each of their bugs as a `VIOLATION`
        json.addProperty("class", row.result().category().name());
        // Reference formats#fields-of-a-case: `reason` | the reason for the result of the case. For example,
        // `JUDGED_EARLY` means that the test has checked its result while the application was still working
        json.addProperty("reason", row.result().name());
        // Reference formats#fields-of-a-case: `signature`, optional | a text that identifies the bug. Two cases with
        // the same signature show the same bug
        if (!row.signature().isEmpty()) {
            json.addProperty("signature", row.signature());
        }
        // Reference formats#fields-of-a-case: `line`, optional | the line of your application's code that made the call
        // which the fault has hit. With two faults, the last fault counts
        if (!row.line().isEmpty()) {
            json.addProperty("line", row.line());
        }
        // Reference formats#fields-of-a-case: `notes`, optional | how the data differs from the runs without faults
        addTexts(json, "notes", row.notes());
        // Reference formats#fields-of-a-case: `triedAgo`, optional | if this exploration has not tried the case: how
        // many explorations ago it was last tried. 1 means the previous exploration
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
                throw new IllegalArgumentException("format " + field(all, "format") + ", version "
                        + field(all, "version")
                        + (field(all, "version").getAsInt() > VERSION ? "; upgrade the testkit to read it" : ""));
            }
            return new Summary(
                    field(all, "test").getAsString(),
                    Shard.parse(field(all, "shard").getAsString()),
                    field(all, "runs").getAsInt(),
                    Duration.ofMillis(field(all, "millis").getAsLong()),
                    objects(all, "cases").map(SummaryFile::row).toList(),
                    all.has("obstacle") ? field(all, "obstacle").getAsString() : "",
                    all.has("flaky") ? field(all, "flaky").getAsString() : "",
                    texts(all, "remarks"),
                    texts(all, "untriedKinds"),
                    all.has("bySwitch") && field(all, "bySwitch").getAsBoolean());
        } catch (JsonParseException
                | IllegalArgumentException
                | IllegalStateException
                | UnsupportedOperationException damage) {
            throw new IllegalArgumentException(
                    file + ": "
                            + inOwnWords(damage) + " (expected: a whole file of the format " + FORMAT + ", version "
                            + VERSION + ")",
                    damage);
        }
    }

    /** The messages of Gson give advice to programmers. */
    private static String inOwnWords(RuntimeException damage) {
        String text = String.valueOf(damage.getMessage());
        return damage instanceof IllegalArgumentException
                ? text
                : "it is damaged"
                        + Pattern.compile(" at line \\d+")
                                .matcher(text)
                                .results()
                                .map(MatchResult::group)
                                .findFirst()
                                .orElse("");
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
                result(json),
                field(json, "failure").getAsString(),
                texts(json, "notes"),
                json.has("signature") ? field(json, "signature").getAsString() : "",
                json.has("line") ? field(json, "line").getAsString() : "",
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
