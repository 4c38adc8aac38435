package io.embeddedcluster.examples;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills the tables and lists of the reference with the notes of the sources. A note is a comment beside the code that it describes:
 *
 * <pre>{@code
 * // Reference redis#faults-by-name: a write | `lose-master` | the master dies before its replicas have the write
 * }</pre>
 *
 * It names a page and the anchor of a heading. A note with cells is a row of the table below this heading, and any other note is an item of
 * the list there. A note ends at the next note, or with its comment.
 */
final class ReferenceNotes {

    private static final String BETWEEN_CELLS = " | ";

    private static final Pattern NOTE =
            Pattern.compile("(?m)^ *// Reference ([a-z-]+#[\\w-]+): (.*(?:\n *// (?!Reference [a-z-]+#).*)*)");

    private static final Pattern PART = Pattern.compile(
            Markdown.CODE_BLOCK
                    + "|^#+ (?<heading>.*)|^(?<header>(?<titles>\\|.*)\n\\|.*\n)(?:\\|.*\n)*+|^(?<list>- .*\n)(?:(?:- |  ).*\n)*+",
            Pattern.MULTILINE);

    private record Place(String section, boolean isTable) {
        @Override
        public String toString() {
            return (isTable ? "the table of " : "the list of ") + section;
        }
    }

    private final Map<Place, List<String>> unplaced = new LinkedHashMap<>();

    /** Collects the notes of one source file, after those of the earlier files. */
    void read(String source) {
        NOTE.matcher(source).results().forEach(note -> {
            String text = note.group(2).replaceAll("\n *// ", " ");
            unplaced.computeIfAbsent(new Place(note.group(1), text.contains(BETWEEN_CELLS)), place -> new ArrayList<>())
                    .add(text);
        });
    }

    /** {@return the text of a page, with the notes in place of its rows and list items} */
    String fill(String page, String text) {
        StringBuilder result = new StringBuilder();
        String section = page;
        Matcher part = PART.matcher(text);
        while (part.find()) {
            String replacement = part.group();
            if (part.group("heading") != null) {
                section = page + "#" + Markdown.anchor(part.group("heading"));
            } else if (part.group("header") != null) {
                replacement = part.group("header") + rows(section, part.group("titles"));
            } else if (part.group("list") != null) {
                replacement = lines("- ", take(new Place(section, false)), "");
            }
            part.appendReplacement(result, Matcher.quoteReplacement(replacement));
        }
        return part.appendTail(result).toString();
    }

    void assertAllArePlaced() {
        assertThat(unplaced).as("notes for which docs/reference has no place").isEmpty();
    }

    private String rows(String section, String titles) {
        List<String> rows = take(new Place(section, true));
        for (String row : rows) {
            assertThat(cells(row)).as("the cells below %s", titles).hasSameSizeAs(cells(titles));
        }
        return lines("| ", rows, " |");
    }

    private List<String> take(Place place) {
        List<String> notes = Objects.requireNonNullElse(unplaced.remove(place), List.of());
        assertThat(notes)
                .as("the notes for %s; a section has at most one table and one list", place)
                .isNotEmpty();
        return notes;
    }

    private static String[] cells(String row) {
        return row.split(Pattern.quote(BETWEEN_CELLS), -1);
    }

    private static String lines(String before, List<String> texts, String after) {
        return texts.stream().map(text -> before + text + after + "\n").collect(joining());
    }
}
