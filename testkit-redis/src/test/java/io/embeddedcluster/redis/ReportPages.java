package io.embeddedcluster.redis;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPInputStream;

/** Reads the HTML page of a run. */
public final class ReportPages {

    private ReportPages() {}

    /** {@return the JSON that the page shows} */
    public static String facts(Path page) throws IOException {
        String html = Files.readString(page);
        int end = html.lastIndexOf("</script>");
        byte[] packed = Base64.getDecoder().decode(html.substring(html.lastIndexOf('>', end) + 1, end));
        try (InputStream json = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return new String(json.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
