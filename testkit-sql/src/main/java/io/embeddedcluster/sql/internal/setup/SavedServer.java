package io.embeddedcluster.sql.internal.setup;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The way in which {@link Snapshots} saves one kind of server. Threading: one thread at a time. */
interface SavedServer {
    /** Brings the saved data back. */
    interface Restore {
        /** {@return the names of the objects that still differ} */
        List<String> run() throws SQLException;
    }

    Restore save() throws SQLException;

    /** As {@link io.embeddedcluster.internal.bridge.LastingDatabases.Store#saveAgain}. */
    default Restore saveAgain() throws SQLException {
        return List::of;
    }

    void close();

    /** {@return the names that only one map has, or that have other values} */
    static List<String> differences(Map<String, ?> saved, Map<String, ?> present) {
        return Stream.concat(saved.keySet().stream(), present.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(saved.get(name), present.get(name)))
                .toList();
    }
}
