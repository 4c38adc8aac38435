package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.Finding;
import java.util.List;

/** A history that knows more than its findings: facts that correct applications show too, but that may explain a failed test. */
public interface Hints {

    /** {@return the hints, as allowed findings} */
    List<Finding> hints();
}
