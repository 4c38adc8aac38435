package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.Words;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Begins the sentences of a find with a capital, unless they begin with the name of a queue, a key or another target of the run. */
record Sentences(Set<String> names) {

    static Sentences of(FailedTest failed) {
        return new Sentences(Objects.requireNonNull(failed.run().failure()).steps().kinds().stream()
                .flatMap(kind -> kind.moment().targets())
                .collect(Collectors.toSet()));
    }

    String begin(String words) {
        return names.contains(words.split(" ", 2)[0]) ? words : Words.capitalized(words);
    }
}
