package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.Experiment;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Moments;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The faults of one run.
 *
 * @param position which occurrence of the moment gets the first fault: {@code middle}, {@code first}, {@code last} or {@link #OTHER}
 * @param aims one or two faults
 * @param delay zero, unless the case only delays its request
 * @param isInSetUp whether the fault waits for its moment already before the test method
 */
record Case(String position, List<ArmedFault.Aim> aims, Duration delay, boolean isInSetUp) implements Serializable {

    /** The position of a call that only its number names. */
    static final String OTHER = "other";

    /** Follows the name of a case in the name of each case that adds a later fault. */
    static final String THEN = ", then ";

    private static final Map<Experiment, Map<String, String>> VARIANTS = Map.of(
            Experiment.UNSERVED,
            Map.of("lose-answer", "lose-request", "close-after", "lose-request"),
            Experiment.SHORTER,
            Map.of("outage", "short-outage"));

    /** The usual clients give a call two seconds or more. After its timeout, a client can repeat the call. */
    private static final Duration LONGEST_DELAY = Duration.ofMillis(1_500);

    Case(String position, List<ArmedFault.Aim> aims) {
        this(position, aims, Duration.ZERO, false);
    }

    Case inSetUp() {
        return new Case(position, aims, delay, true);
    }

    Case then(ArmedFault.Aim second) {
        return new Case(position, List.of(aims.get(0), second));
    }

    ArmedFault.Aim lastAim() {
        return aims.get(aims.size() - 1);
    }

    List<ArmedFault> prepareFaults(Moments moments) {
        return aims.stream()
                .map(aim -> delay.isZero() ? new ArmedFault(moments, aim) : ArmedFault.delaying(moments, aim, delay))
                .toList();
    }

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
                                .toList(),
                        delay,
                        isInSetUp));
    }

    /** {@return the case that an experiment runs} The fault has delayed its call at most until the failure. */
    Case in(Experiment experiment, Evidence evidence) {
        if (experiment != Experiment.DELAYED) {
            return variant(experiment).orElse(this);
        }
        Duration sinceFault = Objects.requireNonNull(evidence.first().failure()).sinceFault();
        return new Case(
                position,
                List.of(new ArmedFault.Aim(moment(), aims.get(0).call(), "late-request")),
                Collections.min(List.of(sinceFault, LONGEST_DELAY)),
                isInSetUp);
    }

    /** {@return a name that does not depend on how often the moment has come} */
    String name() {
        ArmedFault.Aim first = aims.get(0);
        String place =
                (position.equals(OTHER) ? " at call " + first.call() + " of " : " at the " + position + " ") + moment();
        return lastAim().moment().equals(moment()) && lastAim().call() <= first.call() + 1
                ? faults() + place
                : first.fault() + place + THEN + lastAim().fault() + " at a later "
                        + lastAim().moment();
    }
}
