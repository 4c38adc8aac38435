package io.embeddedcluster.internal.explore.explain;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.explore.record.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Makes steps from short names. The index of a step is its time. */
final class Steps {

    private static final Map<String, RequestRole> ROLES =
            Map.of("FETCH", RequestRole.RECEIVES, "ACK", RequestRole.CONFIRMS, "SEND", RequestRole.SENDS);
    private static final Set<String> OF_DATABASE = Set.of("INSERT", "UPDATE", "COMMIT");

    private Steps() {}

    /** @param names kinds of steps of the instance {@code a}, or with another instance, as in {@code b:SEND} */
    static List<Step> of(String... names) {
        return IntStream.range(0, names.length)
                .mapToObj(index -> step(names[index], index))
                .toList();
    }

    static StepName name(String api) {
        return new StepName(api, null);
    }

    private static Step step(String name, long nanos) {
        String kind = name.substring(name.indexOf(':') + 1);
        boolean isOfDatabase = OF_DATABASE.contains(kind);
        return new Step(
                name(kind),
                kind,
                ROLES.getOrDefault(kind, RequestRole.WRITES),
                isOfDatabase ? "db" : "broker-1",
                isOfDatabase && !kind.equals("COMMIT"),
                "shop",
                name.contains(":") ? name.substring(0, name.indexOf(':')) : "a",
                nanos,
                nanos);
    }

    /** @param faultIndex of the last step before the fault */
    static StepsAroundFault around(int faultIndex, String... names) {
        return StepsAroundFault.of("shop", of(names), faultIndex);
    }
}
