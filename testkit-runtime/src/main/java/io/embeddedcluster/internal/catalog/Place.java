package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A place that has data of the application. Its text, such as {@code table orders}, is only for readers.
 *
 * @param scope separates places with one name: the schema of a table, the database of a key, or the request that reaches an endpoint or a target.
 *     It is empty for the default schema and the default database
 */
public record Place(Kind kind, String scope, String name) implements WorkKind, Comparable<Place> {

    private static final Comparator<Place> ORDER =
            Comparator.comparing(Place::kind).thenComparing(Place::scope).thenComparing(Place::name);

    /** The kinds of places, in the order of a report. */
    public enum Kind {
        /** A route of a stub, with the requests that have changed something. */
        ENDPOINT,
        KEY,
        /** A list of effects. */
        LIST,
        QUEUE,
        TABLE,
        /** The receiver of one kind of send, in a system that counts no messages. */
        TARGET,
        TOPIC,
        ZNODE
    }

    /** Makes a place without a scope. */
    public Place(Kind kind, String name) {
        this(kind, "", name);
    }

    /** {@return the topic with this name} */
    public static Place topic(String name) {
        return new Place(Kind.TOPIC, name);
    }

    /** {@return the queue with this name} */
    public static Place queue(String name) {
        return new Place(Kind.QUEUE, name);
    }

    /** {@return the list of effects with this name} */
    public static Place list(String name) {
        return new Place(Kind.LIST, name);
    }

    /** {@return the place that gets the message of a send to a subject; empty if the subject keeps no messages, as an exchange} */
    public static Optional<Place> of(RequestSubject subject) {
        return switch (subject.kind()) {
            case "topic" -> Optional.of(topic(subject.name()));
            case "queue" -> Optional.of(queue(subject.name()));
            case "key" -> Optional.of(new Place(Kind.KEY, subject.name()));
            default -> Optional.empty();
        };
    }

    /** {@return whether a broker keeps the messages of this place} */
    public boolean isTopicOrQueue() {
        return kind == Kind.TOPIC || kind == Kind.QUEUE;
    }

    /** {@return whether the values are the messages that the place has ever got} */
    public boolean hasMessages() {
        return isTopicOrQueue() || kind == Kind.TARGET;
    }

    /** {@return whether the values come from {@link ServerData#values}, and have no order} */
    public boolean isStore() {
        return !hasMessages() && kind != Kind.LIST;
    }

    /** {@return the scope and the name, which come from the application} */
    public Stream<String> names() {
        return Stream.of(scope, name);
    }

    /** {@return this place with another form of its {@link #names}} */
    public Place renamed(UnaryOperator<String> form) {
        return new Place(kind, form.apply(scope), form.apply(name));
    }

    @Override
    public int compareTo(Place other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case ENDPOINT -> "endpoint " + scope + " " + name;
            case KEY -> "key " + name + (scope.isEmpty() ? "" : " in database " + scope);
            case LIST -> "list " + name;
            case QUEUE -> "queue " + name;
            case TABLE -> "table " + (scope.isEmpty() ? "" : scope + ".") + name;
            case TARGET -> "the target of " + scope + (name.isEmpty() ? "" : " " + name);
            case TOPIC -> "topic " + name;
            case ZNODE -> "znode " + name;
        };
    }
}
