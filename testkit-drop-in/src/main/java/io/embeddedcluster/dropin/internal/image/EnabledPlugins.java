package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.config.WrongInputException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads RabbitMQ's file {@code enabled_plugins}, which is a list of atoms in Erlang's syntax. */
final class EnabledPlugins {
    static final String PATH = "/etc/rabbitmq/enabled_plugins";

    /** Erlang also takes the control characters and the no-break space for white space. */
    private static final String SPACE = "[\\x00-\\x20\\x80-\\xa0]";

    private static final Pattern NAME = Pattern.compile("[a-z]\\w*");
    private static final String ATOM = " ?(" + NAME + "|'" + NAME + "') ?";
    private static final Pattern LIST = Pattern.compile(" ?(\\[(" + ATOM + "(," + ATOM + ")*| ?)] ?\\. ?)?");

    private EnabledPlugins() {}

    /** @throws WrongInputException if RabbitMQ would not start with the file, or would take all of it for a comment */
    static List<String> parse(String text) {
        List<String> lines = List.of(text.split("\r?\n", -1));
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index).matches("(?s).*%.*\r.+")) {
                SavedText.requireVisible(PATH + ", line " + (index + 1), "\r");
            }
        }
        String terms = text.replaceAll("%[^\\n]*", "").replaceAll(SPACE + "+", " ");
        if (!LIST.matcher(terms).matches()) {
            throw new WrongInputException(PATH
                    + " (expected: one list and a point, as in \"[rabbitmq_management].\", without a byte order mark)");
        }
        return NAME.matcher(terms).results().map(MatchResult::group).toList();
    }
}
