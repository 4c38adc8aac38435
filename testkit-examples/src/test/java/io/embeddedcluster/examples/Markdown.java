package io.embeddedcluster.examples;

import java.util.Locale;

/** The rules of Markdown that several checks of the documents need. */
final class Markdown {

    /** Needs the flag {@code MULTILINE}. */
    static final String CODE_BLOCK = "^```(?s:.*?)^```";

    private Markdown() {}

    /** {@return the name that GitHub gives a heading in links} */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }
}
