package io.embeddedcluster.internal.junit.explore;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.embeddedcluster.internal.junit.FailureFile;
import io.embeddedcluster.internal.moment.Ambush;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Says what an exploration has tried: as text on the standard output and in the report entry {@code exploration}, and as a file for tools. */
record Summary(ExtensionContext test, Shard shard, int runCount, Duration time, Map<Case, FaultRun.End> ends) {

    /** Rises if a field of the file changes its meaning or goes. Readers must ignore fields that they do not know. */
    private static final int VERSION = 1;

    void publish() {
        String text = text() + "File for tools: " + write();
        System.out.println(text); // many tests have no logger
        test.publishReportEntry("exploration", text);
    }

    private String name() {
        return test.getRequiredTestClass().getName() + "#"
                + test.getRequiredTestMethod().getName();
    }

    private String text() {
        StringBuilder text =
                new StringBuilder("@ExploreTest " + name() + (shard.equals(Shard.WHOLE) ? "" : ", shard " + shard)
                        + ": " + ends.size() + " cases, " + runCount + " runs in " + time.toSeconds() + " s\n");
        byResult(ends.keySet())
                .forEach((result, cases) -> text.append("  " + cases.size() + " " + result.words + "\n"));
        ends.keySet().stream()
                .collect(Collectors.groupingBy(Case::moment, LinkedHashMap::new, Collectors.toList()))
                .forEach((moment, ofMoment) -> {
                    text.append(moment + "\n");
                    byResult(ofMoment)
                            .forEach((result, cases) -> text.append("  " + result.words + ": " + faults(cases) + "\n"));
                });
        return text.toString();
    }

    private Map<Result, List<Case>> byResult(Collection<Case> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(
                        planned -> Objects.requireNonNull(ends.get(planned)).result(),
                        TreeMap::new,
                        Collectors.toList()));
    }

    /** {@return each fault with the numbers of its calls, as in {@code lose-answer [1, 3]}} */
    private static String faults(List<Case> cases) {
        return cases.stream()
                .collect(Collectors.groupingBy(
                        Case::faults,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                planned -> planned.aims().get(0).call(), Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(fault -> fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", "));
    }

    /** {@return the path, or the reason why the file could not be written} */
    private String write() {
        JsonObject all = new JsonObject();
        all.addProperty("format", "embedded-cluster-exploration");
        all.addProperty("version", VERSION);
        all.addProperty("test", name());
        all.addProperty("shard", shard.toString());
        all.addProperty("runs", runCount);
        all.addProperty("millis", time.toMillis());
        JsonArray cases = new JsonArray();
        ends.forEach((planned, end) -> cases.add(json(planned, end)));
        all.add("cases", cases);
        try {
            return Files.writeString(
                            FailureFile.of(
                                    test,
                                    (shard.equals(Shard.WHOLE) ? "" : "." + shard.number() + "-of-" + shard.count())
                                            + ".exploration.json"),
                            new GsonBuilder()
                                            .setPrettyPrinting()
                                            .disableHtmlEscaping()
                                            .create()
                                            .toJson(all) + "\n")
                    .toString();
        } catch (IOException e) {
            return "could not be written: " + e;
        }
    }

    private static JsonObject json(Case planned, FaultRun.End end) {
        JsonObject json = new JsonObject();
        json.addProperty("name", planned.name());
        JsonArray faults = new JsonArray();
        for (Ambush.Aim aim : planned.aims()) {
            JsonObject fault = new JsonObject();
            fault.addProperty("moment", aim.moment());
            fault.addProperty("call", aim.call());
            fault.addProperty("fault", aim.hazard());
            faults.add(fault);
        }
        json.add("faults", faults);
        json.addProperty("result", end.result().name());
        json.addProperty("failure", end.failure());
        return json;
    }
}
