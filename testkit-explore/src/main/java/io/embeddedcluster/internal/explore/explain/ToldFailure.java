package io.embeddedcluster.internal.explore.explain;

import java.util.Optional;

/**
 * The two parts of a failure, without their full stops.
 *
 * @param reason empty if the failure names no reason
 */
record ToldFailure(String consequence, Optional<String> reason) {

    /** The story of an effect begins with its quoted name, which can have any characters, and goes on with these characters. */
    private static final String END_OF_NAME = "\" was ";

    /** {@return a failure that is only a consequence} */
    static ToldFailure withoutReason(String text) {
        return new ToldFailure(withoutFullStop(text), Optional.empty());
    }

    /** Cuts the story of a check at its first colon that stands neither in quotes nor in brackets. */
    static ToldFailure of(String story) {
        boolean isQuoted = false;
        int depth = 0;
        int first = story.startsWith("\"") ? story.indexOf(END_OF_NAME) + 1 : 0;
        for (int index = first; index < story.length(); index++) {
            char next = story.charAt(index);
            isQuoted ^= next == '"';
            depth += isQuoted ? 0 : next == '(' ? 1 : next == ')' ? -1 : 0;
            if (!isQuoted && depth == 0 && story.startsWith(": ", index)) {
                return new ToldFailure(
                        story.substring(0, index), Optional.of(withoutFullStop(story.substring(index + 2))));
            }
        }
        return withoutReason(story);
    }

    private static String withoutFullStop(String text) {
        return text.replaceFirst("\\.$", "");
    }
}
