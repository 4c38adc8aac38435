package io.embeddedcluster.corpus.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Transactional;

/**
 * A bank calls its own {@code @Transactional} method, so Spring begins no transaction. If the second update fails, the first update stays. The test
 * reads the balances through the bank.
 *
 * @see <a href="https://github.com/apache/ambari/pull/3032">apache/ambari#3032</a>
 */
@SpringBootTest(classes = OwnCallBypassesTheTransaction.Office.class, properties = "spring.config.name=shipping")
@EmbeddedCluster
@DirtiesContext
class OwnCallBypassesTheTransaction extends Entry {

    @EnableAutoConfiguration
    @Import(Bank.class)
    static class Office {

        @Bean
        DataSource dataSource(World world) {
            return Pools.evicting(Sql.postgres(
                            world,
                            "db",
                            "create table accounts (owner text primary key, balance int)",
                            "insert into accounts values ('ann', 100), ('bob', 100)")
                    .jdbcUrl());
        }
    }

    static class Bank {
        private final JdbcTemplate jdbc;

        Bank(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        void pay(String from, String to, int amount) {
            transfer(from, to, amount);
        }

        @Transactional
        void transfer(String from, String to, int amount) {
            jdbc.update("update accounts set balance = balance - ? where owner = ?", amount, from);
            jdbc.update("update accounts set balance = balance + ? where owner = ?", amount, to);
        }

        List<Integer> balances() {
            return jdbc.queryForList("select balance from accounts order by owner", Integer.class);
        }
    }

    @ExploreTest
    void moneyMoves(@Autowired Bank bank) {
        for (int amount : List.of(10, 25)) {
            if (isWrong) {
                bank.pay("ann", "bob", amount);
            } else {
                bank.transfer("ann", "bob", amount);
            }
        }

        assertThat(bank.balances()).containsExactly(65, 135);
    }
}
