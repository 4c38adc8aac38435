package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigRule;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The value of a topic config that lists throttled replicas.
 *
 * @param entries each is {@code partition:broker}, or {@code *} for all replicas
 */
public record ThrottledReplicas(SortedSet<String> entries) {

    static final ConfigRule RULE = new Rule();

    private static final String ALL = "*";

    /** {@return the replicas that a config of a topic lists} */
    public static ThrottledReplicas of(TopicConfig config, String name) {
        SortedSet<String> entries = new TreeSet<>();
        config.listValue(name).forEach(entry -> entries.add(entry.replaceAll("\\b0+(?=[0-9])", "")));
        return new ThrottledReplicas(entries);
    }

    /** {@return whether the list has the replica of a partition on this broker} */
    public boolean has(int partition, int nodeId) {
        return !entries.isEmpty() && (entries.contains(ALL) || entries.contains(partition + ":" + nodeId));
    }

    private static final class Rule implements ConfigRule {

        private static final String FORM = "[partitionId]:[brokerId],[partitionId]:[brokerId],...";

        @Override
        public Optional<String> complaint(Object value) {
            List<?> list = (List<?>) value;
            boolean valid = list.equals(List.of(ALL))
                    || list.stream().allMatch(entry -> entry.toString().matches("([0-9]+:[0-9]+)?"));
            return valid
                    ? Optional.empty()
                    : Optional.of("must be the literal '*' or a list of replicas in the following format: " + FORM);
        }

        @Override
        public String allowed() {
            return "'*' or " + FORM;
        }
    }
}
