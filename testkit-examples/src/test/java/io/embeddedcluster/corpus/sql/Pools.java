package io.embeddedcluster.corpus.sql;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/** Pools of HikariCP for PostgreSQL. A pool connects at its first use. */
final class Pools {

    private static final String READ_ONLY = "25006";

    private Pools() {}

    static HikariDataSource plain(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setDataSourceProperties(Session.timeouts());
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(5_000);
        pool.setValidationTimeout(2_000);
        return pool;
    }

    /** {@return a pool that closes a connection if its server has become read-only} */
    static HikariDataSource evicting(String url) {
        HikariDataSource pool = plain(url);
        pool.setExceptionOverride(new SQLExceptionOverride() {
            @java.lang.Override
            public SQLExceptionOverride.Override adjudicate(SQLException error) {
                return READ_ONLY.equals(error.getSQLState())
                        ? SQLExceptionOverride.Override.MUST_EVICT
                        : SQLExceptionOverride.Override.CONTINUE_EVICT;
            }
        });
        return pool;
    }
}
