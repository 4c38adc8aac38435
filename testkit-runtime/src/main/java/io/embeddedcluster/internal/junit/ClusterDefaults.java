package io.embeddedcluster.internal.junit;

import java.util.List;
import java.util.Map;

/**
 * The values of the {@link ConfigurationParameters} of one system.
 *
 * @param numbers the numbers that were set, by their names without the prefix
 * @param settings the other settings that were set, by their full names
 * @param seed the seed of all random choices; 0 for a random seed
 * @param given the parameters that were set, as {@code name=value}
 */
public record ClusterDefaults(
        Map<String, Integer> numbers, Map<String, String> settings, long seed, List<String> given) {

    public ClusterDefaults {
        numbers = Map.copyOf(numbers);
        settings = Map.copyOf(settings);
        given = List.copyOf(given);
    }

    /** {@return the same values with another seed} */
    public ClusterDefaults withSeed(long other) {
        return new ClusterDefaults(numbers, settings, other, given);
    }

    /** {@return the value of a parameter, or the other value if the parameter was not set} */
    public int number(String name, int otherwise) {
        return numbers.getOrDefault(name, otherwise);
    }
}
