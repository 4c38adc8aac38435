package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.Verb;
import java.nio.ByteBuffer;
import java.util.List;

/** The bytes after which a client can wait for the server, and the statements that they execute. */
public record Request(ByteBuffer bytes, List<SqlStatement> statements) {

    static Request of(ByteBuffer bytes, Verb verb) {
        return new Request(bytes, List.of(SqlStatement.of(verb)));
    }
}
