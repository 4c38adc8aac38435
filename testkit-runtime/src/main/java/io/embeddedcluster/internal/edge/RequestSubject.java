package io.embeddedcluster.internal.edge;

import java.io.Serializable;
import java.util.Comparator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An object that a request is about, such as a topic or a znode.
 *
 * @param kind the type of the object, such as {@code topic} or {@code znode}; each protocol has its own types
 * @param name the name or path of the object, or the words of a phrase
 * @param phrase the meaning of these words; null if the subject is no phrase
 */
public record RequestSubject(
        String kind, String name, @Nullable Phrase phrase) implements Comparable<RequestSubject>, Serializable {

    private static final Comparator<RequestSubject> ORDER =
            Comparator.comparing(RequestSubject::kind).thenComparing(RequestSubject::name);

    /** Makes a subject that is no phrase. */
    public RequestSubject(String kind, String name) {
        this(kind, name, null);
    }

    /** {@return a subject whose words directly follow the request in the name of a moment, as in {@code INSERT into orders}} It sorts first. */
    public static RequestSubject phrase(String words, Phrase meaning) {
        return new RequestSubject("", words, meaning);
    }

    /** {@return the name of the object, without the other words of a phrase} */
    public String target() {
        return phrase == null ? name : phrase.target();
    }

    /** {@return this subject with another form of each name} */
    public RequestSubject renamed(UnaryOperator<String> form) {
        return new RequestSubject(kind, form.apply(name), phrase == null ? null : phrase.renamed(form));
    }

    @Override
    public int compareTo(RequestSubject other) {
        return ORDER.compare(this, other);
    }
}
