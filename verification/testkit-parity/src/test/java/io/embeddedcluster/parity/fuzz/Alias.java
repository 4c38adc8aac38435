package io.embeddedcluster.parity.fuzz;

/**
 * Replaces a value that each server chooses itself, such as an id or a port.
 *
 * @param kind the kind of value, for example "topic_id"
 * @param number the rank of the value among those of its kind, from 1
 */
record Alias(String kind, int number) {

    @Override
    public String toString() {
        return "<" + kind + " " + number + ">";
    }
}
