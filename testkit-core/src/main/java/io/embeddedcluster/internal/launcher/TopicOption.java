package io.embeddedcluster.internal.launcher;

import io.embeddedcluster.TopicSpec;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses {@code name[:partitions:replicationFactor[:key=value...]]}, such as {@code orders:3:3:min.insync.replicas=2}. A name alone has one partition
 * with three replicas, or with one replica on each broker of a smaller cluster.
 */
final class TopicOption implements ITypeConverter<TopicOption.Wish> {

    private static final String EXPECTED = " (expected: a name, or name:partitions:replicationFactor[:key=value...])";
    private static final ConfigOption.Converter CONFIG = new ConfigOption.Converter();
    private static final int USUAL_REPLICAS = 3;

    /** A topic whose replicas can depend on the size of the cluster. */
    interface Wish {

        TopicSpec with(int brokerCount);
    }

    @Override
    public Wish convert(String value) {
        return value.isBlank() || value.contains(":")
                ? whole(value)
                : brokerCount -> TopicSpec.of(value, 1, Math.max(1, Math.min(USUAL_REPLICAS, brokerCount)));
    }

    private static Wish whole(String value) {
        TopicSpec topic = parse(value);
        return brokerCount -> topic;
    }

    private static TopicSpec parse(String value) {
        List<String> parts = List.of(value.split(":", -1));
        if (parts.size() < 3) {
            throw new TypeConversionException("\"" + value + "\"" + EXPECTED);
        }
        try {
            List<ConfigOption> configs =
                    parts.stream().skip(3).map(CONFIG::convert).toList();
            return new TopicSpec(
                    parts.get(0),
                    number(parts.get(0), "partitions", parts.get(1)),
                    number(parts.get(0), "replicationFactor", parts.get(2)),
                    ConfigOption.together("topic " + parts.get(0), configs));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }

    private static int number(String topic, String what, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "topic " + topic + ": " + what + ": " + text + " (expected: a whole number)", e);
        }
    }
}
