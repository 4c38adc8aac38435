package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.report.PageParts;
import io.embeddedcluster.internal.report.Picture;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * The page of an exploration: a grid of moments and faults, with the runs of the cases. Its scripts read the components by their names.
 *
 * @param result one line, with which the summary begins
 * @param remarks one sentence each
 */
public record Grid(String test, String facts, String result, List<String> remarks, List<Case> cases) {

    /** The end of the name of each such page. */
    public static final String ENDING = ".exploration.html";

    /** One fault at one occurrence of a moment. */
    public record Fault(String moment, int call, String fault) {}

    /**
     * One case with its result.
     *
     * @param line of the application whose call has met the last fault; empty if it is not known
     * @param category the name of the class of the result, or {@code SPARED} for a case that was left out on purpose
     * @param reason the result in words
     * @param isFind whether the case is the first that shows its bug
     */
    public record Case(
            String name,
            List<Fault> faults,
            String line,
            String category,
            String reason,
            boolean isFind,
            String failure,
            List<String> notes) {}

    /** {@return the part of an address that opens the run of the case with this index} */
    public static String anchor(int index) {
        return "case-" + index;
    }

    /** Writes the page. Leaves the stream open. */
    public void write(CasePictures pictures, OutputStream out) throws IOException {
        PageParts.writeFrame(out);
        PageParts.writeFacts("grid", Picture.pack(this), out);
        PageParts.writeFacts(PageParts.WITHOUT_FAULTS, pictures.withoutFaults().packed(), out);
        for (int index = 0; index < cases.size(); index++) {
            PageParts.writeFacts(
                    anchor(index), pictures.of(cases.get(index).name()).packed(), out);
        }
    }
}
