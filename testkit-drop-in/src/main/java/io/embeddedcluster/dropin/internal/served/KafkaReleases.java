package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The releases that the brokers can look like. The number 308 stands for Kafka 3.8. */
public final class KafkaReleases {

    private static final NavigableSet<Integer> ALL =
            KafkaRelease.names().stream().map(KafkaReleases::number).collect(Collectors.toCollection(TreeSet::new));

    private KafkaReleases() {}

    /** {@return the number of a version such as {@code 3.8.1}} */
    public static int number(String version) {
        String[] parts = version.split("\\D", 3);
        return 100 * Integer.parseInt(parts[0]) + Integer.parseInt(parts[1]);
    }

    /** {@return the Kafka in a release of Confluent Platform} Its 7.6 has Kafka 3.6, and its 6.2 has Kafka 2.8. */
    public static int inConfluent(int platform) {
        return platform == 602 || platform == 699 ? 208 : platform - 400;
    }

    /** {@return the newest release that is not newer than a wanted release, or else the oldest release; and then all later releases} */
    public static List<String> from(int wanted) {
        return ALL.tailSet(Objects.requireNonNullElse(ALL.floor(wanted), ALL.first())).stream()
                .map(release -> release / 100 + "." + release % 100)
                .toList();
    }
}
