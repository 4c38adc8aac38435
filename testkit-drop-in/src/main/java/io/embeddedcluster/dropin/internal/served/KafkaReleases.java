package io.embeddedcluster.dropin.internal.served;

/** The releases that the brokers can look like. The number 308 stands for Kafka 3.8. */
public final class KafkaReleases {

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

    /** {@return the name of a release, such as {@code 3.8}} */
    public static String name(int release) {
        return release / 100 + "." + release % 100;
    }
}
