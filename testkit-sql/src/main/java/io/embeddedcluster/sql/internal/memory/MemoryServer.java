package io.embeddedcluster.sql.internal.memory;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.sql.internal.wire.CallProtocol;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Runs the calls that arrive for one database of H2. If a socket closes, its transaction is rolled back. Threading: one thread for each socket. */
public final class MemoryServer implements AutoCloseable {
    /** A login with this property does not run the script that the URL names after {@code INIT}. H2 runs it for each other connection. */
    public static final String WITHOUT_SCRIPT = "embeddedcluster.withoutScript";

    private static final Pattern SCRIPT = Pattern.compile("(?is);INIT=(?:\\\\.|[^;\\\\])*+");
    private static final Pattern NAMED = Pattern.compile("(?s)jdbc:h2:mem:[^;]+.*");
    private static final Set<String> NOT_FOUND = Set.of("90013", "90146");

    private final String h2Url;

    /** H2 forgets a database with its last connection, which a fault can close. */
    private final Connection keeper;

    private final BooleanSupplier exists;
    private final boolean isNew;
    private final boolean isOfRun = Bridge.data().isInRun();
    private final ServerSocket listener = new ServerSocket();
    private final Set<AutoCloseable> open = ConcurrentHashMap.newKeySet();

    /** Opens the database, and creates it if it does not exist. */
    public MemoryServer(String h2Url, String user, String password) throws SQLException, IOException {
        this.h2Url = h2Url;
        exists = () -> exists(h2Url.split(";", 2)[0], user, password);
        isNew = !exists.getAsBoolean();
        keeper = DriverManager.getConnection(h2Url, user, password);
        listener.bind(address(0));
        inThread(this::accept);
        Bridge.keptContext().filter(any -> isNew).ifPresent(kept -> kept.add(() -> SavedRows.save(keeper)));
    }

    // Reference databases#h2-in-memory: The testkit injects faults only into a named H2 database in memory, such as
    // `jdbc:h2:mem:shop`, and not into a file database.
    /** {@return whether a URL names a database of H2 in memory} */
    public static boolean accepts(String url) {
        return NAMED.matcher(url).matches();
    }

    private static boolean exists(String url, String user, String password) {
        try {
            DriverManager.getConnection(url + ";IFEXISTS=TRUE", user, password).close();
            return true;
        } catch (SQLException refusal) {
            return !NOT_FOUND.contains(String.valueOf(refusal.getSQLState()));
        }
    }

    static InetSocketAddress address(int port) throws IOException {
        return new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], port);
    }

    /** {@return the URL at which the {@link LinkedDriver} reaches this server} */
    public String url() throws SQLException {
        return LinkedDriver.register(listener.getLocalPort());
    }

    // Reference databases#data-between-runs: H2 in memory | each run has a new database, unless your code has opened
    // the database before the testkit did
    /** {@return whether this server has created the database} */
    public boolean isNew() {
        return isNew;
    }

    private static void inThread(Runnable work) {
        Thread thread = new Thread(work, "embedded-cluster-h2");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                open.add(socket);
                inThread(() -> serve(socket));
            }
        } catch (IOException isClosed) {
            closeQuietly(listener);
        }
    }

    // Reference databases#h2-in-memory: Triggers in Java run on another thread than the caller of the statement.
    private void serve(Socket socket) {
        List<Connection> own = new ArrayList<>();
        PendingCall.Opener opener = login -> {
            String url =
                    login.containsKey(WITHOUT_SCRIPT) ? SCRIPT.matcher(h2Url).replaceAll("") : h2Url;
            Connection connection = DriverManager.getConnection(url, login);
            own.add(connection);
            open.add(connection);
            return connection;
        };
        try (socket) {
            socket.setTcpNoDelay(true);
            DataInputStream requests = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            while (true) {
                PendingCall call =
                        PendingCall.take(CallProtocol.readNumber(requests)).orElseThrow(EOFException::new);
                socket.getOutputStream().write(call.run(opener));
            }
        } catch (IOException hasEnded) {
            open.remove(socket);
            own.forEach(this::rollBack);
        }
    }

    /** The connection stays open, so that its client can still read the rows that it has got. */
    private void rollBack(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException isClosed) {
            open.remove(connection);
        }
    }

    static void closeQuietly(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception isClosed) {
            // The application can shut its database down.
        }
    }

    /** A database that a run has created or closes ends with its last connection, whatever its URL says. */
    @Override
    public void close() {
        closeQuietly(listener);
        open.forEach(MemoryServer::closeQuietly);
        closeQuietly(() -> {
            try (keeper;
                    Statement statement = keeper.createStatement()) {
                if (isNew && (isOfRun || Bridge.data().isInRun())) {
                    statement.execute("SET DB_CLOSE_DELAY 0");
                }
            }
        });
        if (exists.getAsBoolean()) {
            Bridge.data().noteLeftovers();
        }
    }
}
