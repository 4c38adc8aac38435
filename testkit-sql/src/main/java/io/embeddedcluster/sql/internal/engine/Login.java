package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.text.Shown;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The way from the testkit to a database, with the user's driver and without a link. */
public record Login(DatabaseUrl url, String user, String password) {
    private static final Pattern URL = Pattern.compile("jdbc:\\S+");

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

    /** {@return the message of a failure} DriverManager repeats the URL, and a server can repeat the statement. */
    public static String withoutSecrets(Exception failure) {
        return Shown.output(URL.matcher(String.valueOf(failure.getMessage()))
                .replaceAll(found -> Matcher.quoteReplacement(Secrets.bareUrl(found.group()))));
    }

    @Override
    public String toString() {
        return user + " at " + url.address();
    }
}
