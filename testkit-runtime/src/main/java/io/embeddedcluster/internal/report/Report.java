package io.embeddedcluster.internal.report;

import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Writes an HTML page that needs no other file. The facts are at its end, as compressed JSON in Base64. So the page is small, and no text of
 * a client can become markup.
 *
 * @param title the name of the test or program
 * @param failure the exception of the test, as text; empty if nothing has failed
 * @param beginMicros when the test began, on the clock of the journal; the page first shows the time from then on
 */
public record Report(String title, String failure, long beginMicros) {

    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([^\"]+)\"></script>");

    /** Writes the page. Leaves the stream open. */
    public void write(Timeline timeline, OutputStream out) throws IOException {
        out.write(bytes(inline(inline(resource("page.html"), STYLE, "style"), SCRIPT, "script")));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (Writer json =
                new BufferedWriter(new OutputStreamWriter(new GZIPOutputStream(packed), StandardCharsets.UTF_8))) {
            new JsonWriter(json).write(new RunReader(timeline).read(title, failure, beginMicros));
        }
        out.write(bytes("<script type=\"text/plain\" class=\"run\">"));
        out.write(Base64.getEncoder().encode(packed.toByteArray()));
        out.write(bytes("</script>\n"));
    }

    /** Gives a written page a tab with the summary of an exploration. */
    public static void appendExploration(String summary, OutputStream out) throws IOException {
        out.write(bytes("<script type=\"text/plain\" class=\"exploration\">"
                + Base64.getEncoder().encodeToString(bytes(summary)) + "</script>\n"));
    }

    /** Replaces each reference to a file by an element with the content of this file. */
    private static String inline(String page, Pattern reference, String element) {
        return reference
                .matcher(page)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "<" + element + ">\n" + resource(found.group(1)) + "</" + element + ">"));
    }

    private static String resource(String name) {
        try (InputStream in = Report.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the class path lacks " + name + ", a part of the report");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
