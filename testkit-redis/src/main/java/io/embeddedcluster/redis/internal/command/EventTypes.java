package io.embeddedcluster.redis.internal.command;

/** The letters of the setting {@code notify-keyspace-events}. */
final class EventTypes {

    /** The types that {@code A} means. */
    static final String ALL = "g$lshzxetd";

    private static final String KNOWN = ALL + "nKEm";

    private EventTypes() {}

    static boolean areKnown(String letters) {
        return letters.chars().allMatch(letter -> letter == 'A' || KNOWN.indexOf(letter) >= 0);
    }

    /** {@return the letters in the order of Redis, with {@code A} for all types} */
    static String sorted(String letters) {
        String wanted = letters.replace("A", ALL);
        StringBuilder sorted = new StringBuilder();
        KNOWN.chars().filter(letter -> wanted.indexOf(letter) >= 0).forEach(letter -> sorted.append((char) letter));
        return sorted.toString().replace(ALL, "A");
    }
}
