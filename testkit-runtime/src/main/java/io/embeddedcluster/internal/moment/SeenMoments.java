package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.Verdict;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Notes the moments that occur while a fault of a plain test waits, to explain why the fault has not come. Threading: any thread. */
final class SeenMoments implements Moments.Listener {

    private static final int MOST_NAMES = 2_000;
    private static final int MOST_SHOWN = 30;

    private final ArmedFault.Aim aim;
    private final Map<String, Map<FaultType.Side, Integer>> countsByName = new LinkedHashMap<>();
    private final Map<FaultType.Side, Integer> countsOfAim = new EnumMap<>(FaultType.Side.class);

    SeenMoments(ArmedFault.Aim aim) {
        this.aim = aim;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.isOf(aim.moment())) {
            countsOfAim.merge(occurrence.side(), 1, Integer::sum);
        }
        List<String> names = occurrence.subjects().isEmpty()
                ? List.of(occurrence.wideName())
                : occurrence.subjects().stream()
                        .map(occurrence::name)
                        .distinct()
                        .toList();
        // If the aim names a method, the user needs the methods that have come instead.
        Optional<String> method = MomentNames.methodOf(aim.moment())
                .flatMap(_ -> occurrence.methods().stream().findFirst());
        for (String ofAllMethods : names) {
            String name = method.map(known -> MomentNames.inMethod(ofAllMethods, known))
                    .orElse(ofAllMethods);
            if (countsByName.size() < MOST_NAMES || countsByName.containsKey(name)) {
                countsByName
                        .computeIfAbsent(name, first -> new EnumMap<>(FaultType.Side.class))
                        .merge(occurrence.side(), 1, Integer::sum);
            }
        }
        return Optional.empty();
    }

    /** The requests of a start are many, so the list has them only if the aim is such a request. */
    @Override
    public Optional<Verdict> besideWork(Occurrence occurrence) {
        return aim.moment().startsWith(occurrence.request().api()) ? at(occurrence) : Optional.empty();
    }

    /** {@return some sentences in one line} */
    synchronized String explain() {
        return countsByName.isEmpty()
                ? "No moment has occurred since the test injected the fault."
                : reason() + " These moments have occurred: " + names() + ".";
    }

    private String reason() {
        if (countsOfAim.isEmpty()) {
            return "Its moment has not occurred.";
        }
        return "Its moment has occurred " + times(countsOfAim)
                + (Collections.min(countsOfAim.values()) < aim.call() ? "." : ", but this fault could not come there.");
    }

    /** The moments with the request of the aim come first. */
    private String names() {
        String api = aim.moment().split(" ", 2)[0];
        return countsByName.entrySet().stream()
                        .sorted(Comparator.comparing(moment -> !moment.getKey().startsWith(api)))
                        .limit(MOST_SHOWN)
                        .map(moment -> "\"" + moment.getKey() + "\" (" + times(moment.getValue()) + ")")
                        .collect(Collectors.joining(", "))
                + (countsByName.size() > MOST_SHOWN ? ", and more" : "");
    }

    private static String times(Map<FaultType.Side, Integer> counts) {
        int count = Collections.max(counts.values());
        return count == 1 ? "once" : count + " times";
    }
}
