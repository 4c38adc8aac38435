package io.embeddedcluster.sql.internal.text;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data folder of a PostgreSQL, from which the server resolves each relative path. */
public final class ServerFolder {

    // Reference databases#refused-statements: A path counts as inside of the server's folder if it is relative, and has
    // neither `..` nor a backslash.
    private static final Pattern OUTSIDE = Pattern.compile("^\\s*(/|\\w:)|\\.\\.|\\\\");
    private static final Pattern OF_PROGRAM = Pattern.compile(".*[_.]command");
    private static final Pattern OF_PATHS =
            Pattern.compile("(?!search_path).*[_.](file|filename|directory|path|library|libraries|keyfile)");

    private ServerFolder() {}

    /** {@return whether a path stays inside of the folder on each operating system} */
    static boolean has(String path) {
        return !OUTSIDE.matcher(path).find();
    }

    /**
     * Returns whether a setting lets the server run a program, or use a file outside of the folder.
     *
     * @param name in lower case
     */
    public static boolean isLeftBy(String name, String value) {
        return OF_PROGRAM.matcher(name).matches()
                ? !value.isEmpty()
                : OF_PATHS.matcher(name).matches()
                        && !Stream.of(value.split(",", -1)).allMatch(ServerFolder::has);
    }
}
