package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.sql.internal.link.SqlNode;
import io.embeddedcluster.sql.internal.memory.LinkedDriver;
import io.embeddedcluster.sql.internal.wire.Dialect;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The URL of one server, of JDBC or of another client. It can have a password, so no message repeats it. */
public final class DatabaseUrl {

    private static final Pattern FORM = Pattern.compile(
            "(jdbc:(?:postgresql|mysql|mariadb|" + LinkedDriver.SCHEME
                    + ")://|(?:postgres|postgresql|mysql|mariadb)://(?:[\\w.%-]+@)?)([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?([/?].*|)");
    private static final Pattern TLS =
            Pattern.compile("(?i)[?&](sslmode=(require|verify|trust)|(ssl|useSSL|requireSSL)(=true)?(&|$))");

    private final String start;
    private final Dialect dialect;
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
                    "the URL of the database has an unknown form (expected: one host after jdbc:postgresql://, jdbc:mysql:// or jdbc:mariadb://, or a name after jdbc:h2:mem:; world.link passes the bytes of any other server)");
        }
        start = parts.group(1);
        dialect = switch (start.replaceFirst("^(jdbc:)?(\\w+).*", "$2")) {
            case "mysql", "mariadb" -> Dialect.MYSQL;
            case LinkedDriver.SCHEME -> Dialect.H2;
            default -> Dialect.POSTGRESQL;
        };
        address = parts.group(2) + ":" + Objects.requireNonNullElse(parts.group(3), isMySql() ? "3306" : "5432");
        rest = parts.group(4);
    }

    /** {@return true also for MariaDB} */
    public boolean isMySql() {
        return dialect() == Dialect.MYSQL;
    }

    /** {@return whether the constructor accepts a text} */
    public static boolean isOfOneServer(String url) {
        return FORM.matcher(url).matches();
    }

    /** {@return the kind of the server} */
    public Dialect dialect() {
        return dialect;
    }

    /** {@return the address as {@code host:port}} */
    public String address() {
        return address;
    }

    /** {@return whether the server runs on this machine} */
    public boolean isLocal() {
        return address.matches("(localhost|127\\.0\\.0\\.1|\\[::1]):\\d+");
    }

    /** {@return whether this URL leads to the port of an address of this machine} */
    public boolean leadsTo(String localAddress) {
        return isLocal() && HostPort.portOf(address) == HostPort.portOf(localAddress);
    }

    /** {@return the name of the database} */
    public String database() {
        return URLDecoder.decode(rest.replaceAll("^/|\\?.*", ""), StandardCharsets.UTF_8);
    }

    /** {@return the URL of another database of the same server} */
    public DatabaseUrl withDatabase(String name) {
        return new DatabaseUrl(start + address + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8)
                + rest.replaceFirst("^[^?]*", ""));
    }

    SqlNode.Server server() {
        InetSocketAddress resolved = Relay.resolveUpstream(address);
        return new SqlNode.Server(resolved.getAddress().getHostAddress(), resolved.getPort(), dialect(), demandsTls());
    }

    // Reference databases#tls: The testkit's proxy offers no TLS, so drivers send plain text. If you need TLS, add an
    // option such as `sslmode=require` to the database URL that you pass to
    // [`Sql.link`](../databases.md#where-the-link-comes-from).
    private boolean demandsTls() {
        return TLS.matcher(rest).find();
    }

    /** {@return the URL of the server itself} */
    public String direct() {
        return at(address);
    }

    // Reference databases#tls: Without TLS, a first login to MySQL needs `allowPublicKeyRetrieval=true`, and MariaDB's
    // driver 4 needs `sslMode=disable`. The `jdbcUrl()` of [the testkit's
    // proxy](../databases.md#where-the-link-comes-from) has both options. Add them yourself if your test makes its own
    // URL, as for a container.
    /**
     * {@return the URL with another address} Without TLS, the Java drivers need the public key of MySQL for a first login.
     * From its release 4 on, the driver of MariaDB also needs the permission to send plain text.
     */
    public String at(String otherAddress) {
        String url = start + otherAddress + rest;
        if (!isMySql() || !start.startsWith("jdbc:") || otherAddress.equals(address)) {
            return url;
        }
        url = withDefault(url, "allowPublicKeyRetrieval", "true");
        return start.contains("mariadb") && !demandsTls() ? withDefault(url, "sslMode", "disable") : url;
    }

    private static String withDefault(String url, String key, String value) {
        return url.contains(key + "=") ? url : url + (url.contains("?") ? "&" : "?") + key + "=" + value;
    }
}
