package io.embeddedcluster.examples.shipping;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.Server;

/** An H2 server on the loopback address, with an empty table of shipments. A container with PostgreSQL would take the same place. */
public final class Database implements AutoCloseable {

    static {
        System.setProperty("h2.bindAddress", "127.0.0.1");
    }

    private final String name = "mem:" + UUID.randomUUID();
    private final Connection direct = DriverManager.getConnection("jdbc:h2:" + name);
    private final Server server = Server.createTcpServer("-tcpPort", "0").start();

    /** @param constraint of the column that has the order */
    public Database(String constraint) throws SQLException {
        try (Statement statement = direct.createStatement()) {
            statement.execute(
                    "CREATE TABLE shipments (record VARCHAR PRIMARY KEY, order_id VARCHAR " + constraint + ")");
        }
    }

    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    /** {@return connections to this database through another address} */
    public DataSource through(String address) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:tcp://" + address + "/" + name + ";NETWORK_TIMEOUT=1000");
        return source;
    }

    /** {@return the order of each shipment; empties the table} */
    public List<String> takeShipments() throws SQLException {
        List<String> orders = new ArrayList<>();
        try (Statement statement = direct.createStatement();
                ResultSet rows = statement.executeQuery("SELECT order_id FROM OLD TABLE (DELETE FROM shipments)")) {
            while (rows.next()) {
                orders.add(rows.getString(1));
            }
        }
        return orders;
    }

    @Override
    public void close() throws SQLException {
        server.stop();
        direct.close();
    }
}
