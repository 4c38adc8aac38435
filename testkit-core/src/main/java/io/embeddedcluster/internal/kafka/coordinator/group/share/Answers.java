package io.embeddedcluster.internal.kafka.coordinator.group.share;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Waits for the answers to several questions. */
public final class Answers {

    private Answers() {}

    /** Asks all questions at once. When each has an answer, gives the answers to the task in the order of the questions. */
    public static <Q, A> void gather(Collection<Q> questions, BiConsumer<Q, Consumer<A>> ask, Consumer<List<A>> task) {
        List<Q> all = List.copyOf(questions);
        TreeMap<Integer, A> answers = new TreeMap<>();
        if (all.isEmpty()) {
            task.accept(List.of());
        }
        IntStream.range(0, all.size())
                .forEach(index -> ask.accept(all.get(index), answer -> {
                    answers.put(index, answer);
                    if (answers.size() == all.size()) {
                        task.accept(List.copyOf(answers.values()));
                    }
                }));
    }
}
