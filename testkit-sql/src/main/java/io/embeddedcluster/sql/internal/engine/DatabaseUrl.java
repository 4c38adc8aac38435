package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.sql.internal.link.SqlNode;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JDBC URL of one server. It can have a password, so no message repeats it. */
public final class DatabaseUrl {

    private static final Pattern FORM = Pattern.compile(
            "jdbc:(postgresql|mysql|mariadb)://([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?([/?].*|)");
    private static final Pattern TLS =
            Pattern.compile("(?i)[?&](sslmode=(require|verify|trust)|(ssl|useSSL|requireSSL)(=true)?(&|$))");

    private final String scheme;
    private final String address;
    private final String rest;

    /**
     * Reads a URL.
     *
     * @throws IllegalArgumentException if it has another form
     */
    public DatabaseUrl(String url) {
        Matcher parts = FORM.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the URL of the database has an unknown form (expected: one host after jdbc:postgresql://, jdbc:mysql:// or jdbc:mariadb://; world.link passes the bytes of any other server)");
        }
        scheme = parts.group(1);
        address = parts.group(2) + ":" + Objects.requireNonNullElse(parts.group(3), isMySql() ? "3306" : "5432");
        rest = parts.group(4);
    }

    /** {@return true also for MariaDB} */
    public boolean isMySql() {
        return !scheme.equals("postgresql");
    }

    SqlNode.Server server() {
        InetSocketAddress resolved = Relay.resolveUpstream(address);
        return new SqlNode.Server(
                resolved.getAddress().getHostAddress(),
                resolved.getPort(),
                isMySql(),
                TLS.matcher(rest).find());
    }

    /** {@return the URL of the server itself} */
    public String direct() {
        return at(address);
    }

    /** {@return the URL with another address} Without TLS, the Java drivers need the public key of MySQL for a first login. */
    public String at(String otherAddress) {
        String key = "allowPublicKeyRetrieval";
        boolean needsKey = isMySql() && !otherAddress.equals(address) && !rest.contains(key);
        return "jdbc:" + scheme + "://" + otherAddress + rest
                + (needsKey ? (rest.contains("?") ? "&" : "?") + key + "=true" : "");
    }
}
