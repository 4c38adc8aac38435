package io.embeddedcluster.internal.explore.judge;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All runs of one case so far.
 *
 * @param variants {@link Experiment#UNSERVED} and {@link Experiment#SHORTER}, as far as the faults of the case have these variants
 * @param further the runs after the first run, oldest first
 */
public record Evidence(Observation first, Set<Experiment> variants, List<Tried> further) implements Serializable {
    /** One experiment with its observation. */
    public record Tried(Experiment experiment, Observation observation) implements Serializable {}

    /** {@return this evidence with one more run} */
    public Evidence plus(Experiment experiment, Observation observation) {
        return new Evidence(
                first,
                variants,
                Stream.concat(further.stream(), Stream.of(new Tried(experiment, observation)))
                        .toList());
    }

    List<Observation> of(Experiment... experiments) {
        return further.stream()
                .filter(tried -> List.of(experiments).contains(tried.experiment()))
                .map(Tried::observation)
                .toList();
    }

    /** {@return the runs that have repeated the first run} */
    public List<Observation> repeats() {
        return of(Experiment.WATCHED_REPEAT, Experiment.REPEAT);
    }

    boolean lacks(Experiment variant) {
        return variants.contains(variant) && of(variant).isEmpty();
    }
}
