package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.internal.engine.EngineException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Saves a database of H2 as a script, and restores it while its connections stay open. */
final class SavedRows {

    private SavedRows() {}

    /** {@return a function that brings the present data back} Only this function throws an exception. */
    static Runnable save(Connection admin) {
        List<String> script = new ArrayList<>(List.of("DROP ALL OBJECTS"));
        try (Statement statement = admin.createStatement();
                ResultSet rows = statement.executeQuery("SCRIPT NOSETTINGS")) {
            while (rows.next()) {
                script.add(rows.getString(1));
            }
        } catch (SQLException e) {
            return () -> {
                throw new EngineException("the database of H2 cannot be saved", e);
            };
        }
        return () -> {
            try (Statement statement = admin.createStatement()) {
                for (String line : script) {
                    statement.execute(line);
                }
            } catch (SQLException e) {
                throw new EngineException("the database of H2 cannot be restored", e);
            }
        };
    }
}
