package io.embeddedcluster.internal.report;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes the page of one run.
 *
 * @param title the name of the test or program
 * @param failure the exception of the test, as text; empty if nothing has failed
 * @param beginMicros when the test began, on the clock of the journal; the page first shows the time from then on
 */
public record Report(String title, String failure, long beginMicros) {

    // Reference reports#the-page-of-a-run: The testkit writes the page next to the test reports of the build. It does
    // so automatically only for JUnit Jupiter tests.
    /** Writes the page. Leaves the stream open. */
    public void write(Timeline timeline, OutputStream out) throws IOException {
        write(timeline, Picture.NONE, out);
    }

    /** Writes a page that compares the run with a run without faults. */
    public void write(Timeline timeline, Picture withoutFaults, OutputStream out) throws IOException {
        PageFactsReader reader = withoutFaults.equals(Picture.NONE)
                ? new PageFactsReader(timeline)
                : new PageFactsReader(timeline, PageFactsReader.Depth.COMPARED);
        PageParts.writeFrame(out);
        PageParts.writeFacts(PageParts.WITHOUT_FAULTS, withoutFaults.packed(), out);
        PageParts.writeFacts("run", Picture.pack(reader.read(title, failure, beginMicros)), out);
    }
}
