package io.embeddedcluster.internal.edge;

import java.io.Serializable;
import java.util.Comparator;

/**
 * An object that a request is about, such as a topic or a znode.
 *
 * @param kind the type of the object, such as {@code topic} or {@code znode}; each protocol has its own types
 * @param name the name or path of the object
 */
public record RequestSubject(String kind, String name) implements Comparable<RequestSubject>, Serializable {

    private static final Comparator<RequestSubject> ORDER =
            Comparator.comparing(RequestSubject::kind).thenComparing(RequestSubject::name);

    /** {@return a subject whose words directly follow the request in the name of a moment, as in {@code INSERT into orders}} It sorts first. */
    public static RequestSubject phrase(String words) {
        return new RequestSubject("", words);
    }

    @Override
    public int compareTo(RequestSubject other) {
        return ORDER.compare(this, other);
    }
}
