package io.embeddedcluster.dropin.internal.image;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an image.
 *
 * @param repository with its registry, if the test has named one
 */
public record ImageName(String repository, String tag) {

    /** The minor release of a tag that names only its major release. */
    static final int ANY_MINOR = 99;

    /** Reads a text such as {@code apache/kafka:3.8.0}. A digest counts as the newest release. */
    public static ImageName parse(String text) {
        String name = text.replaceFirst("@sha256:.*", "");
        int colon = name.lastIndexOf(':');
        return colon > name.lastIndexOf('/')
                ? new ImageName(name.substring(0, colon), name.substring(colon + 1))
                : new ImageName(name, "latest");
    }

    /** {@return whether the repository matches a pattern, behind any registry or mirror} */
    boolean is(String pattern) {
        return repository.matches("([^/]*[.:][^/]*/(.*/)?|localhost/|library/)?(" + pattern + ")");
    }

    // Reference drop-in#releases: The testkit ignores the third number of a tag, so `redis:6.2.7` gets Redis 6.2.
    /** {@return the first two numbers of the tag as one number, such as 308 for 3.8.0; empty if the tag has no number} */
    Optional<Integer> release() {
        Matcher numbers =
                Pattern.compile("(?:.*kafka-)?(\\d{1,3})(?:\\.(\\d{1,2}))?.*").matcher(tag);
        return numbers.matches()
                ? Optional.of(Integer.parseInt(numbers.group(1)) * 100
                        + (numbers.group(2) == null ? ANY_MINOR : Integer.parseInt(numbers.group(2))))
                : Optional.empty();
    }

    /** {@return whether the release of a tag can stand for a release} */
    static boolean covers(int ofTag, int release) {
        return ofTag == release || (ofTag % 100 == ANY_MINOR && ofTag / 100 == release / 100);
    }

    @Override
    public String toString() {
        return repository + ":" + tag;
    }

    /** {@return whether a list of the user has this repository, with this tag or without a tag} */
    public boolean isAmong(List<String> names) {
        return names.stream()
                .anyMatch(name -> is(Pattern.quote(name.replaceFirst(":" + Pattern.quote(tag) + "$", ""))));
    }
}
