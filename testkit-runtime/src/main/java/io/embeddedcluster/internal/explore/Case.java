package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Experiment;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The faults of one run.
 *
 * @param position which occurrence of the moment gets the first fault: {@code middle}, {@code first} or {@code last}
 * @param aims one fault, or two faults at the same moment
 */
record Case(String position, List<ArmedFault.Aim> aims) implements Serializable {

    private static final Map<Experiment, Map<String, String>> VARIANTS = Map.of(
            Experiment.UNSERVED,
            Map.of("lose-answer", "lose-request", "close-after", "lose-request"),
            Experiment.SHORTER,
            Map.of("outage", "short-outage"));

    String moment() {
        return aims.get(0).moment();
    }

    String faults() {
        return faults(aims);
    }

    static String faults(List<ArmedFault.Aim> aims) {
        return aims.stream().map(ArmedFault.Aim::fault).collect(Collectors.joining(" then "));
    }

    /** {@return the same case with the faults of an experiment, if each of its faults has such a variant} */
    Optional<Case> variant(Experiment experiment) {
        Map<String, String> others = VARIANTS.getOrDefault(experiment, Map.of());
        return Optional.of(this)
                .filter(any -> aims.stream().allMatch(aim -> others.containsKey(aim.fault())))
                .map(any -> new Case(
                        position,
                        aims.stream()
                                .map(aim -> new ArmedFault.Aim(
                                        aim.moment(), aim.call(), others.getOrDefault(aim.fault(), "")))
                                .toList()));
    }

    /** {@return a name that does not depend on how often the moment has come} */
    String name() {
        return faults() + " at the " + position + " " + moment();
    }
}
