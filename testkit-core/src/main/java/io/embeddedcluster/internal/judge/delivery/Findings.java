package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.effect.EffectStory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects the findings of one check. It keeps the first {@value #MAX_OF_A_KIND} of each kind and status, and makes no story for later ones. */
final class Findings {

    private static final int MAX_OF_A_KIND = 100;

    private final SortedMap<Rank, List<Story>> stories =
            new TreeMap<>(Comparator.comparing(Rank::status).thenComparing(Rank::kind));

    void broken(FindingKind kind, Supplier<Story> story) {
        add(kind, Finding.Status.BROKEN, story);
    }

    void allowed(FindingKind kind, Supplier<Story> story) {
        add(kind, Finding.Status.ALLOWED, story);
    }

    void unknown(FindingKind kind, Supplier<Story> story) {
        add(kind, Finding.Status.UNKNOWN, story);
    }

    void brokenUnless(boolean isAllowed, FindingKind kind, Supplier<Story> story) {
        add(kind, isAllowed ? Finding.Status.ALLOWED : Finding.Status.BROKEN, story);
    }

    private void add(FindingKind kind, Finding.Status status, Supplier<Story> story) {
        List<Story> known = stories.computeIfAbsent(new Rank(status, kind), rank -> new ArrayList<>());
        if (known.size() < MAX_OF_A_KIND) {
            known.add(story.get());
        }
    }

    /** {@return all findings with their causes, the most serious first} */
    List<Finding> explainedBy(List<JournalEntry> journal) {
        Causes causes = new Causes(journal);
        List<Finding> findings = new ArrayList<>();
        stories.forEach((rank, known) ->
                known.forEach(story -> findings.add(causes.explain(rank.kind(), rank.status(), story))));
        return findings;
    }

    /** {@return the story of the first broken promise, if it is about an effect} */
    Optional<EffectStory> harm() {
        return stories.entrySet().stream()
                .filter(ofKind -> ofKind.getKey().status() == Finding.Status.BROKEN)
                .findFirst()
                .flatMap(ofKind -> ofKind.getValue().get(0).ofEffect());
    }

    private record Rank(Finding.Status status, FindingKind kind) {}
}
