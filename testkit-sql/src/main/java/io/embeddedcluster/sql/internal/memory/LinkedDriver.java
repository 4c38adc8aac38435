package io.embeddedcluster.sql.internal.memory;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The driver for the URL of a link to H2. A pool can load it by its name. Threading: any thread. */
public final class LinkedDriver implements Driver {
    /** The word after {@code jdbc:} in a URL. */
    public static final String SCHEME = "embeddedcluster";

    private static final LinkedDriver REGISTERED = new LinkedDriver();
    private static final Pattern URL = Pattern.compile("jdbc:" + SCHEME + "://127\\.0\\.0\\.1:(\\d{1,5})/h2");

    /** Called by pools. */
    public LinkedDriver() {}

    /** Makes the driver known, and returns its URL for a port. */
    static String register(int port) throws SQLException {
        DriverManager.registerDriver(REGISTERED);
        return "jdbc:" + SCHEME + "://127.0.0.1:" + port + "/h2";
    }

    @Override
    public @Nullable Connection connect(String url, Properties login) throws SQLException {
        Matcher parts = URL.matcher(url);
        return parts.matches() ? LinkedConnection.open(new CallChannel(Integer.parseInt(parts.group(1))), login) : null;
    }

    @Override
    public boolean acceptsURL(String url) {
        return URL.matcher(url).matches();
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties login) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("this driver has no log");
    }
}
