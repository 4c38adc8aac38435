package io.embeddedcluster.sql.internal.text;

import java.util.Set;

/** The usual functions of the servers that write no rows, and the keywords that stand before a bracket. Any other name can be code of the user. */
final class BuiltInFunctions {

    /** A hidden request would change their results. */
    static final Set<String> OF_LAST_STATEMENT = words("ROW_COUNT FOUND_ROWS WARNING_COUNT ERROR_COUNT");

    private static final Set<String> ALL = words("""
            SELECT FROM JOIN ON USING WHERE AND OR NOT IN ANY ALL EXISTS AS VALUES OVER FILTER UNION DISTINCT
            COUNT MIN MAX SUM AVG CAST COALESCE IF IFNULL LOWER UPPER
            NOW SYSDATE CURDATE CURTIME CURRENT_DATE CURRENT_TIME CURRENT_TIMESTAMP LOCALTIMESTAMP CLOCK_TIMESTAMP
            STATEMENT_TIMESTAMP TRANSACTION_TIMESTAMP UTC_TIMESTAMP UNIX_TIMESTAMP
            VERSION H2VERSION DATABASE SCHEMA CURRENT_DATABASE CURRENT_SCHEMA CURRENT_SETTING
            USER CURRENT_USER SESSION_USER SYSTEM_USER CONNECTION_ID SESSION_ID INET_SERVER_ADDR INET_SERVER_PORT
            LAST_INSERT_ID LASTVAL IDENTITY SCOPE_IDENTITY ROW_COUNT FOUND_ROWS TXID_CURRENT
            RAND RANDOM UUID RANDOM_UUID GEN_RANDOM_UUID SLEEP GET_LOCK RELEASE_LOCK RELEASE_ALL_LOCKS
            """);

    private BuiltInFunctions() {}

    static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    static boolean contain(String key) {
        return ALL.contains(key) || key.startsWith("PG_");
    }
}
