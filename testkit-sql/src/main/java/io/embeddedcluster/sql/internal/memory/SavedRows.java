package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.internal.engine.EngineException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Saves a database of H2 as a script, and restores it while its connections stay open. */
final class SavedRows {

    private SavedRows() {}

    /** {@return a function that brings the present data back} Only this function throws an exception. */
    static Runnable save(Connection admin) {
        List<String> script;
        try {
            script = lines(admin, "SCRIPT NOSETTINGS");
        } catch (SQLException e) {
            return () -> {
                throw new EngineException("the database of H2 cannot be saved", e);
            };
        }
        return () -> {
            try (Statement statement = admin.createStatement()) {
                Map<String, String> sequences = sequencesOfBlocks(admin);
                statement.execute("DROP ALL OBJECTS");
                for (String line : script) {
                    statement.execute(sequences.getOrDefault(withoutPosition(line), line));
                }
            } catch (SQLException e) {
                throw new EngineException("the database of H2 cannot be restored", e);
            }
        };
    }

    /** A sequence that hands out blocks of ids keeps its present position, because the application still has its block. */
    private static Map<String, String> sequencesOfBlocks(Connection admin) throws SQLException {
        return lines(admin, "SCRIPT NODATA NOSETTINGS").stream()
                .filter(line -> line.startsWith("CREATE SEQUENCE ") && line.contains(" INCREMENT BY "))
                .collect(Collectors.toMap(SavedRows::withoutPosition, line -> line));
    }

    private static String withoutPosition(String line) {
        return line.split(" START WITH ", 2)[0];
    }

    private static List<String> lines(Connection admin, String command) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (Statement statement = admin.createStatement();
                ResultSet rows = statement.executeQuery(command)) {
            while (rows.next()) {
                lines.add(rows.getString(1));
            }
        }
        return lines;
    }
}
