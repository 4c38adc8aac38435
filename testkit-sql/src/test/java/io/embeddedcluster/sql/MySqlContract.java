package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The further tests for MySQL and MariaDB. They run alone, because one test makes the whole server read-only. */
@Isolated
abstract class MySqlContract extends LinkContract {

    MySqlContract(Server server, String options) {
        super(server, options);
    }

    @Test
    void localFilesAndSeveralResultsPass(@TempDir Path folder) throws IOException, SQLException {
        Path file = Files.writeString(folder.resolve("orders"), "coat\n".repeat(5_000));
        try (Statement statement = linked().connection.createStatement()) {
            statement.execute("load data local infile '" + file + "' into table orders");
            statement.execute("create procedure report() begin select 1; select id from stock; end");
            statement.execute("call report()");
            statement.execute(ORDER + "; " + ORDER);
        }

        assertThat(history())
                .containsExactly(
                        "copy into orders rows=5000 OK", "call report() rows=3 OK", "insert into orders rows=2 OK");
    }

    @Test
    void causeKnowsThatALockHasEndedWithItsConnection() {
        Client leader = linked();
        leader.run("select get_lock('leader', 0)");

        assertThat(factsAfterEndOf(leader))
                .singleElement()
                .asString()
                .startsWith("a connection that had called get_lock() has ended");
    }

    @Test
    void causeKnowsThatANewConnectionHasNothingToCommit() {
        Client shop = linked();
        shop.begin();
        shop.outcomes(ORDER, "commit", "commit");
        assertThat(factsForCauses()).isEmpty();

        Client next = linked();
        next.begin();
        next.run("commit work"); // MariaDB's driver would leave out commit()

        assertThat(factsForCauses()).singleElement().asString().contains("COMMIT on a new connection to db");
    }

    @Test
    void compressedConnectionPassesAsBytesAndTheCheckSaysSo() {
        assertThat(withOrders(connect(db.jdbcUrl() + "&useCompression=true").outcomes(ORDER)))
                .containsExactly("ok", "coat");
        assertThat(world.check().summary()).contains("db: connections with compression pass as bytes");
    }

    /** An administrator could still write. The first login of the new user has no TLS. */
    @Test
    void failoverIsLikeAReadOnlyServer() {
        String user = admin.run("select database()").get(0);
        admin.run("create user " + user + " identified by '" + Server.PASSWORD + "'");
        admin.run("grant select, insert on " + user + ".* to " + user);
        try (Client old = new Client(db.jdbcUrl(), user);
                Client direct = new Client(url, user)) {
            admin.run("set global read_only = 1");
            List<String> real = withOrders(direct.outcomes("select item from orders", ORDER));
            admin.run("set global read_only = 0");

            db.faults().failOver();

            assertThat(withOrders(old.outcomes("select item from orders", ORDER)))
                    .isEqualTo(real)
                    .last()
                    .asString()
                    .endsWith("HY000 1290");
        }
    }
}
