package io.embeddedcluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.Work;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.World;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exploration counts the stored writes of a run, and not its transactions. */
@Timeout(180)
@EmbeddedCluster(brokers = 0, quorum = 1)
class CommittedWorkTest {

    private static final String COMMIT = "COMMIT after INSERT into orders";

    @ParameterizedTest
    @CsvSource({
        "insert commit insert commit insert commit, 3",
        "insert insert commit insert commit, 3",
        "insert insert insert commit, 3",
        "insert insert rollback insert commit, 1",
        "insert miss commit, 1",
        "insert commit insert insert, 1"
    })
    void eachCommittedWriteIsDue(String steps, int count, World world) {
        SqlLink db = Sql.link(world, "db", "jdbc:h2:mem:" + UUID.randomUUID(), Server.USER, Server.PASSWORD);

        assertThat(due(world, db, steps)).containsEntry(COMMIT, count);
    }

    @ParameterizedTest
    @Tag("sql-servers")
    @ValueSource(
            strings = {
                "insert commit insert commit",
                "insert rollback insert miss insert commit",
                "nextval insert insert commit"
            })
    void postgresCountsAlike(String steps, World world) {
        assertThat(due(world, Sql.postgres(world, "db"), steps)).containsEntry(COMMIT, 2);
    }

    private static Map<String, Integer> due(World world, SqlLink db, String steps) {
        JoinedWorld joined = JoinedWorld.of(world);
        try (StepLog log = StepLog.begin(joined.moments());
                Client client = new Client(db.jdbcUrl())) {
            client.run("create table orders (id int)");
            client.run("create sequence ids");
            client.begin();
            for (String step : steps.split(" ", -1)) {
                client.run(
                        switch (step) {
                            case "insert" -> "insert into orders values (1)";
                            case "miss" -> "insert into orders select id from orders where id < 0";
                            case "nextval" -> "select nextval('ids')";
                            default -> step;
                        });
            }
            return Work.of(joined, log).due().entrySet().stream()
                    .collect(Collectors.toMap(due -> due.getKey().toString(), Map.Entry::getValue));
        }
    }
}
