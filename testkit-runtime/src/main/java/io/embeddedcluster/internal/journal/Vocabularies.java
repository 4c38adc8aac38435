package io.embeddedcluster.internal.journal;

import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The vocabularies of all systems on the class path. Threading: any thread. */
public final class Vocabularies {

    private static final List<Vocabulary> ALL = Stream.concat(
                    Stream.of(new CommonVocabulary()),
                    ServiceLoader.load(Vocabulary.class, Vocabulary.class.getClassLoader()).stream()
                            .map(ServiceLoader.Provider::get))
            .toList();

    private Vocabularies() {}

    /** {@return the vocabulary of the runtime, and then those of the systems} */
    public static List<Vocabulary> all() {
        return ALL;
    }

    /**
     * Refuses a word that no journal has as a kind.
     *
     * @throws IllegalArgumentException if no system writes such entries; the message lists all kinds
     */
    public static void requireKind(String kind) {
        Set<String> kinds = new TreeSet<>();
        ALL.forEach(vocabulary -> kinds.addAll(vocabulary.kinds()));
        if (!kinds.contains(kind)) {
            throw new IllegalArgumentException(
                    "kind: " + kind + " (expected: one of " + String.join(", ", kinds) + ")");
        }
    }
}
