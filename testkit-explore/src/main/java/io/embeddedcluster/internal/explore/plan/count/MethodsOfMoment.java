package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.moment.MomentNames;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The methods of the application that make the requests of one moment. If they differ, each method is a moment of its own.
 *
 * @param stacks the {@link Occurrence#methods} of the calls
 * @param moments by the name of the method; empty if all calls have one stack
 */
public record MethodsOfMoment(List<List<String>> stacks, Map<String, MomentCounts.Moment> moments)
        implements Serializable {

    private static final int MOST_METHODS = 6;

    static MethodsOfMoment of(
            String name, MomentTally tally, BiFunction<String, MomentTally, MomentCounts.Moment> moment) {
        Map<String, MomentCounts.Moment> moments = new HashMap<>();
        if (tally.stacks().size() > 1) {
            tally.byMethod()
                    .forEach((method, calls) ->
                            moments.put(method, moment.apply(MomentNames.inMethod(name, method), calls)));
        }
        return new MethodsOfMoment(tally.stacks(), moments);
    }

    /** {@return the methods that tell the stacks of two runs apart; empty if the moment stays whole} */
    List<String> sharedWith(MethodsOfMoment other) {
        List<List<String>> known = stacks.stream()
                .filter(stack -> !stack.isEmpty() && other.stacks.contains(stack))
                .toList();
        List<String> methods = tellApart(known, 0).distinct().toList();
        return methods.size() < 2 || methods.size() > MOST_METHODS ? List.of() : methods;
    }

    /** A helper can make the requests of several methods. So each stack gets its innermost method that no other stack has there. */
    private static Stream<String> tellApart(List<List<String>> stacks, int depth) {
        Map<String, List<List<String>>> byMethod = stacks.stream()
                .collect(Collectors.groupingBy(
                        stack -> stack.get(Math.min(depth, stack.size() - 1)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byMethod.entrySet().stream()
                .flatMap(group -> group.getValue().size() == 1
                        ? Stream.of(group.getKey())
                        : tellApart(group.getValue(), depth + 1));
    }

    /** {@return whether some calls have no known method} */
    boolean lackCalls() {
        return stacks.contains(List.of());
    }

    /** {@return the calls of one of the shared methods} */
    MomentCounts.Moment momentOf(String method) {
        return Objects.requireNonNull(moments.get(method));
    }
}
