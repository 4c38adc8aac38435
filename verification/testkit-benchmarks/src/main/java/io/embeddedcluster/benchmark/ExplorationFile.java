package io.embeddedcluster.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file for tools that an exploration writes. This program has no library on its class path, so patterns find the fields.
 *
 * @param json the text of the file
 */
record ExplorationFile(String json) {

    /** {@return each such file below a folder} */
    static List<ExplorationFile> readAll(Path folder) throws IOException {
        List<ExplorationFile> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".exploration.json"))
                    .toList()) {
                all.add(new ExplorationFile(Files.readString(file)));
            }
        }
        return all;
    }

    /**
     * Returns the number of cases, without the cases that the testkit has spared.
     *
     * @throws IllegalStateException if the exploration has no case, has left a case untried, or is only a shard
     */
    int completedCaseCount() {
        List<String> results = values("result").stream()
                .filter(result -> !result.equals("SPARED"))
                .toList();
        if (results.isEmpty()) {
            throw new IllegalStateException("the exploration has no case; obstacle: " + values("obstacle"));
        }
        int untriedCount = Collections.frequency(results, "NOT_TRIED");
        if (untriedCount > 0) {
            throw new IllegalStateException(untriedCount + " of " + results.size() + " cases were not tried");
        }
        if (!values("shard").equals(List.of("1/1"))) {
            throw new IllegalStateException("shard: " + values("shard") + " (expected: all cases)");
        }
        return results.size();
    }

    int triedCaseCount() {
        return (int) values("result").stream()
                .filter(result -> !result.matches("SPARED|NOT_TRIED"))
                .count();
    }

    private List<String> values(String field) {
        return Pattern.compile("\"" + field + "\"\\s*:\\s*\"([^\"]*)\"")
                .matcher(json)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
