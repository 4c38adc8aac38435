package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.report.Picture;
import java.util.HashMap;
import java.util.Map;

/** Keeps the pictures of the runs of one exploration, as far as its page has room. Threading: one thread. */
public final class CasePictures {

    // Reference reports#size-limits-of-the-pages: the details of all faults, on the page of an exploration | The page
    // keeps the timeline of each bug. For passed runs, it keeps up to 2 MB of timelines. For runs with any other
    // result, it keeps up to 4 MB. Beyond these limits, it shows only the result of a run.
    static final int MOST_BYTES_OF_PASSED = 2_000_000;
    static final int MOST_BYTES_OF_OTHERS = 4_000_000;

    private final Picture withoutFaults;
    private final Map<String, Picture> byCase = new HashMap<>();
    private long passedBytes;
    private long otherBytes;

    /** @param withoutFaults {@link Picture#NONE} if the exploration has no page */
    public CasePictures(Picture withoutFaults) {
        this.withoutFaults = withoutFaults;
    }

    /** {@return the picture of the run without faults} */
    public Picture withoutFaults() {
        return withoutFaults;
    }

    /** {@return whether the next run that passes must make its picture} */
    public boolean wantsPassed() {
        return !withoutFaults.equals(Picture.NONE) && passedBytes < MOST_BYTES_OF_PASSED;
    }

    /** Keeps the picture of a case if there is room. The picture of a find always has room. */
    public void add(String name, Picture picture, boolean hasPassed, boolean isFind) {
        if (hasPassed && wantsPassed()) {
            passedBytes += picture.packed().length();
            byCase.put(name, picture);
        } else if (isFind || (!hasPassed && otherBytes < MOST_BYTES_OF_OTHERS)) {
            otherBytes += picture.packed().length();
            byCase.put(name, picture);
        }
    }

    Picture of(String name) {
        return byCase.getOrDefault(name, Picture.NONE);
    }
}
