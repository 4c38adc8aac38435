package io.embeddedcluster.internal.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.report.PageFactsReader.Depth;
import io.embeddedcluster.internal.text.Secrets;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;

/**
 * The facts of one run, as a page has them.
 *
 * @param packed compressed JSON in Base64. So the page is small, and no text of a client can become markup
 */
public record Picture(String packed) implements Serializable {

    /** Stands for a run that has no picture. */
    public static final Picture NONE = new Picture("");

    /** Longer texts are cut. The limit leaves room for the message of a failed check. */
    private static final int MAX_TEXT_CHARS = 20_000;

    private static final Gson GSON = new GsonBuilder()
            .registerTypeAdapter(String.class, (JsonSerializer<String>)
                    (text, type, context) -> new JsonPrimitive(cut(Secrets.hide(text), MAX_TEXT_CHARS)))
            .registerTypeHierarchyAdapter(JournalEntry.class, (JsonSerializer<JournalEntry>)
                    (entry, type, context) -> context.serialize(PageFacts.Entry.of(entry)))
            .disableHtmlEscaping()
            .create();

    /** {@return the picture of a run without faults} */
    public static Picture withoutFaults(String test, Timeline timeline) {
        return orNone(new PageFactsReader(timeline, Depth.COMPARED), test + ", without faults", "", 0);
    }

    /**
     * Returns the picture of a run of an exploration, with the operations around its fault.
     *
     * @param failure empty if the test has not failed
     * @param beginMicros when the run began, if earlier runs have used its clusters; otherwise 0
     */
    public static Picture ofCase(String name, Timeline timeline, String failure, long beginMicros) {
        return orNone(
                new PageFactsReader(timeline, failure.isEmpty() ? Depth.PASSED_CASE : Depth.FAILED_CASE),
                name,
                failure,
                beginMicros);
    }

    /** A missing picture must not change the result of a case. The page says that it lacks the run. */
    private static Picture orNone(PageFactsReader reader, String title, String failure, long beginMicros) {
        try {
            return new Picture(pack(reader.read(title, failure, beginMicros)));
        } catch (RuntimeException | OutOfMemoryError unreadable) {
            return NONE;
        }
    }

    // Reference reports#the-page-of-a-run: The page of a run contains data of your test: the names of clients and
    // topics, the [work that your application has reported](../checks.md#effects), and the first characters of keys,
    // values and messages. The testkit hides [secrets](#secrets) such as passwords.
    /** {@return facts in the form that the scripts of a page read, without secrets} */
    public static String pack(Record facts) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (Writer json =
                new BufferedWriter(new OutputStreamWriter(new GZIPOutputStream(packed), StandardCharsets.UTF_8))) {
            GSON.toJson(facts, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }

    static String cut(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }
}
