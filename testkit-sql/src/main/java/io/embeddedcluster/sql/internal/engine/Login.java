package io.embeddedcluster.sql.internal.engine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/** The way from the testkit to a database, with the user's driver and without a link. */
public record Login(DatabaseUrl url, String user, String password) {
    /** {@return a new connection} */
    public Connection open() throws SQLException {
        return DriverManager.getConnection(url.direct(), user, password);
    }

    /** {@return a new connection with further settings of the driver} */
    Connection open(Map<String, String> settings) throws SQLException {
        Properties all = new Properties();
        settings.forEach(all::setProperty);
        all.setProperty("user", user);
        all.setProperty("password", password);
        return DriverManager.getConnection(url.direct(), all);
    }

    /** {@return the same login for another database of the server} */
    public Login to(String database) {
        return new Login(url.withDatabase(database), user, password);
    }

    /** {@return whether the class path has a driver for the URL} */
    public boolean hasDriver() {
        try {
            return DriverManager.getDriver(url.direct()) != null;
        } catch (SQLException isMissing) {
            return false;
        }
    }

    /** {@return the message of a failure} DriverManager repeats the URL, which can have a password. */
    public static String withoutUrl(Exception failure) {
        return String.valueOf(failure.getMessage()).replaceAll("(jdbc:\\w+):\\S*", "$1");
    }

    @Override
    public String toString() {
        return user + " at " + url.address();
    }
}
