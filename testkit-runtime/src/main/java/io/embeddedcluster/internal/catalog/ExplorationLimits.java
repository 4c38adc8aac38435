package io.embeddedcluster.internal.catalog;

import java.util.Optional;

/** Explains to a run without faults why further runs cannot have all faults, or the same data. Threading: any thread but an event loop. */
public interface ExplorationLimits {

    /** {@return why a link lacks some moments or faults, as a part of a sentence} */
    Optional<String> unreadReason();

    /** {@return what the user must do so that each run begins with the same data, as whole sentences} */
    default Optional<String> adviceOnData() {
        return Optional.empty();
    }

    /** {@return the URL of the database behind a link, if the testkit does not give each run the same data} */
    default Optional<String> unrestoredDatabase() {
        return Optional.empty();
    }

    /** {@return why the application needs real time, as a part of a sentence} */
    Optional<String> againstSkippedTime();
}
