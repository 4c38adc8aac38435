package io.embeddedcluster.internal.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the parts of a page that needs no other file: first the styles and the scripts, and then the facts. */
public final class PageParts {

    /** The name of the facts of the run with which the page compares other runs. */
    public static final String WITHOUT_FAULTS = "without-faults";

    private static final Pattern STYLE = Pattern.compile("<link rel=\"stylesheet\" href=\"([^\"]+)\">");
    private static final Pattern SCRIPT = Pattern.compile("<script src=\"([^\"]+)\"></script>");

    private PageParts() {}

    // Reference reports#the-page-of-a-run: The page needs no network, so you can keep it as a CI artifact. If your CI
    // server blocks JavaScript in artifacts, as Jenkins does, download the page before you open it.
    /** Writes the page with its styles and scripts, and without any facts. */
    public static void writeFrame(OutputStream out) throws IOException {
        out.write(bytes(inline(inline(resource("page.html"), STYLE, "style"), SCRIPT, "script")));
    }

    /**
     * Writes one block of facts.
     *
     * @param packed as in a {@link Picture}; empty for nothing
     */
    public static void writeFacts(String name, String packed, OutputStream out) throws IOException {
        if (!packed.isEmpty()) {
            out.write(bytes("<script type=\"text/plain\" class=\"" + name + "\">" + packed + "</script>\n"));
        }
    }

    /** Replaces each reference to a file by an element with the content of this file. */
    private static String inline(String page, Pattern reference, String element) {
        return reference
                .matcher(page)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "<" + element + ">\n" + resource(found.group(1)) + "</" + element + ">"));
    }

    /** {@return a file of this package, such as a style sheet} */
    public static String resource(String name) {
        try (InputStream in = PageParts.class.getResourceAsStream(name)) {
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
