package io.embeddedcluster.internal.command;

import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The output of a stand-alone program. Other programs read it, so it is UTF-8 with line feeds, whatever the system and the locale are. */
final class Utf8Lines extends PrintWriter {

    Utf8Lines(OutputStream out) {
        super(out, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println() {
        write('\n');
        flush();
    }
}
