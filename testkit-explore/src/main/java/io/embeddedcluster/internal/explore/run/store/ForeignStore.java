package io.embeddedcluster.internal.explore.run.store;

import io.embeddedcluster.internal.host.live.OwnPorts;
import io.embeddedcluster.internal.text.Secrets;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place in which a test can keep data, and which the testkit has not created.
 *
 * @param place a URL without its login and its options, an address, or a path
 */
public record ForeignStore(Kind kind, String place) implements Serializable {

    private static final Pattern NOT_LASTING = Pattern.compile("|jdbc:sqlite:|jdbc:tc:.*|.*(:mem:|:memory:).*");
    private static final Pattern LOCAL_PORT = Pattern.compile("//(?:localhost|127\\.0\\.0\\.1|\\[::1]):(\\d{1,5})");
    private static final Pattern OWN_TEMPORARY_FILE =
            Pattern.compile("[/\\\\]embedded-(cluster|jms)-[^/\\\\]*\\p{XDigit}{6}");

    /** The kinds of stores. */
    public enum Kind {
        DATABASE,
        /** A server in another process. It need not keep any data. */
        SERVER,
        /** A server {@link Outside} that the user has not named. */
        FORBIDDEN,
        /** A file that the test both reads and writes. */
        FILE
    }

    /** {@return the database of a URL; empty if it lives in memory, or if the testkit serves it} */
    public static Optional<ForeignStore> database(String url) {
        String place = Secrets.bareUrl(url);
        Matcher local = LOCAL_PORT.matcher(place);
        return NOT_LASTING.matcher(place).matches() || (local.find() && OwnPorts.have(Integer.parseInt(local.group(1))))
                ? Optional.empty()
                : Optional.of(new ForeignStore(Kind.DATABASE, place));
    }

    /** {@return the server at an address; empty if the testkit has started it} */
    static Optional<ForeignStore> server(InetSocketAddress address) {
        return OwnPorts.own(address) ? Optional.empty() : Optional.of(at(Kind.SERVER, address));
    }

    static ForeignStore at(Kind kind, InetSocketAddress server) {
        String host = server.getHostString();
        return new ForeignStore(kind, (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort());
    }

    /** {@return the file at a path; empty if it is gone, or if it is a temporary file of the testkit} */
    static Optional<ForeignStore> file(String path) {
        Path file = Path.of(path).toAbsolutePath().normalize();
        boolean isOwn = OWN_TEMPORARY_FILE.matcher(file.toString()).find();
        return isOwn || !Files.isRegularFile(file)
                ? Optional.empty()
                : Optional.of(new ForeignStore(Kind.FILE, file.toString()));
    }

    /** {@return whether this server or file only holds a database that has a name of its own} */
    public boolean holds(ForeignStore database) {
        String url = database.place.replaceFirst("^(.*postgres\\w*://[^:/]+)(/|$)", "$1:5432/");
        url = url.replaceFirst("^(.*(?:mysql|mariadb)://[^:/]+)(/|$)", "$1:3306/");
        return database.kind == Kind.DATABASE
                && switch (kind) {
                    case DATABASE -> false;
                    case SERVER, FORBIDDEN -> (byNumber(url) + "/").contains("//" + byNumber(place) + "/");
                    case FILE -> !url.contains("//") && stemOf(url).equals(stemOf(place));
                };
    }

    private static String byNumber(String address) {
        return address.replace("localhost:", "127.0.0.1:");
    }

    private static String stemOf(String path) {
        return path.replaceFirst(".*[/\\\\:]", "").replaceFirst("\\..*", "");
    }

    /** {@return the store in words, as in {@code the server 127.0.0.1:6379}} */
    @Override
    public String toString() {
        return "the " + kind.name().toLowerCase(Locale.ROOT) + " " + place;
    }
}
