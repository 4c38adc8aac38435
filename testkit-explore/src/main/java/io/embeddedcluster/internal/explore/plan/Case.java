package io.embeddedcluster.internal.explore.plan;

import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Moments;
import java.io.Serializable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The faults of one run.
 *
 * @param position which occurrence of the moment gets the first fault
 * @param aims one or two faults
 * @param isInSetUp whether the fault waits for its moment already before the test method
 */
public record Case(Position position, List<ArmedFault.Aim> aims, boolean isInSetUp) implements Serializable {

    /** The position of a call among the calls of its moment. */
    public enum Position {
        FIRST,
        MIDDLE,
        LAST,
        /** Only the number of the call names it. */
        OTHER
    }

    /** Follows the name of a case in the name of each case that adds a later fault. */
    public static final String THEN = ", then ";

    private static final Set<String> LOST_ANSWERS = Set.of("lose-answer", "close-after");

    /** Makes a case of the test method. */
    public Case(Position position, List<ArmedFault.Aim> aims) {
        this(position, aims, false);
    }

    Case inSetUp() {
        return new Case(position, aims, true);
    }

    /** {@return this case with a second fault} */
    public Case then(ArmedFault.Aim second) {
        return new Case(position, List.of(aims.get(0), second));
    }

    /** {@return the last fault} */
    public ArmedFault.Aim lastAim() {
        return aims.get(aims.size() - 1);
    }

    /** {@return the faults that hit the application} */
    public List<ArmedFault.Aim> withoutLateInput() {
        return aims.stream().filter(aim -> !LateInput.is(aim)).toList();
    }

    /** {@return the send of the test that waits for the fault} */
    public Optional<ArmedFault.Aim> lateInput() {
        return aims.stream().filter(LateInput::is).findFirst();
    }

    /** {@return the faults that hit the application, which are not armed yet} */
    public List<ArmedFault> prepareFaults(Moments moments) {
        Runnable allowEmptyChecks =
                () -> moments.members().forEach(member -> member.active().allowEmptyChecks(true));
        return withoutLateInput().stream()
                .map(aim -> new ArmedFault(moments, aim).whenFired(allowEmptyChecks))
                .toList();
    }

    /** {@return the moment of the first fault} */
    public String moment() {
        return aims.get(0).moment();
    }

    /** {@return the names of the faults} */
    public String faults() {
        return faults(aims);
    }

    /** {@return the names of the faults} */
    public static String faults(List<ArmedFault.Aim> aims) {
        return aims.stream().map(ArmedFault.Aim::fault).collect(Collectors.joining(" then "));
    }

    /** {@return a text that is equal for the same faults at each call of one moment} */
    public String withoutCall() {
        return faults() + " " + moment();
    }

    /** {@return the case in which the client gets the same errors, but the server has not served the requests; empty unless all faults lose an answer} */
    public Optional<Case> withLostRequests() {
        return Optional.of(new Case(
                        position,
                        aims.stream()
                                .map(aim -> new ArmedFault.Aim(aim.moment(), aim.call(), "lose-request"))
                                .toList(),
                        isInSetUp))
                .filter(any -> aims.stream().allMatch(aim -> LOST_ANSWERS.contains(aim.fault())));
    }

    /** {@return the case as a user reads it} */
    public String words() {
        return words(aims);
    }

    /** {@return some faults with their moments and calls, as in {@code lose-answer at INCR of key count, call 1}} */
    public static String words(List<ArmedFault.Aim> aims) {
        return aims.stream().map(ArmedFault.Aim::toString).collect(Collectors.joining(THEN));
    }

    /** {@return the name by which builds know the case} It does not depend on how often the moment has come. */
    public String name() {
        ArmedFault.Aim first = aims.get(0);
        String place = (position == Position.OTHER
                        ? " at call " + first.call() + " of "
                        : " at the " + position.name().toLowerCase(Locale.ROOT) + " ")
                + moment();
        return lastAim().moment().equals(moment()) && lastAim().call() <= first.call() + 1
                ? faults() + place
                : first.fault() + place + THEN + lastAim().fault() + " at a later "
                        + lastAim().moment();
    }
}
