package io.embeddedcluster.internal.report;

import java.util.regex.Pattern;

/** Makes names that every file system accepts. A changed name ends with a hash, so that two tests do not share a file. */
public final class FileName {

    /** Windows refuses some of these characters in a name, and a JVM in the locale C refuses all outside of ASCII. */
    private static final Pattern UNSAFE = Pattern.compile("[^\\w.$# ,-]");

    /** File systems allow 255 characters, including the ending. */
    private static final int MOST_CHARS = 200;

    private static final int MOST_CHARS_OF_WORDS = 60;

    private FileName() {}

    /** {@return the name for the files of a test method} */
    public static String ofTest(String test) {
        String safe = UNSAFE.matcher(test).replaceAll("_");
        return safe.equals(test) && safe.length() <= MOST_CHARS ? test : withHash(safe, MOST_CHARS, test);
    }

    /** {@return the name for the files of a command or of a run; a shell needs no quotes for it} */
    public static String ofWords(String words) {
        return withHash(words.replaceAll("\\W+", "-"), MOST_CHARS_OF_WORDS, words);
    }

    private static String withHash(String safe, int mostChars, String original) {
        return safe.substring(0, Math.min(safe.length(), mostChars)) + "-" + Integer.toHexString(original.hashCode());
    }
}
