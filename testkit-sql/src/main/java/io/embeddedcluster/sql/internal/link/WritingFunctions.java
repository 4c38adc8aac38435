package io.embeddedcluster.sql.internal.link;

import io.embeddedcluster.sql.internal.text.SqlStatement;
import io.embeddedcluster.sql.internal.text.SqlStatement.Trait;
import io.embeddedcluster.sql.internal.wire.Protocol;
import io.embeddedcluster.sql.internal.wire.Request;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The functions of one connection that can write. With auto-commit, a fault must know before a query runs whether it is a commit. So the link asks the
 * catalog, once for each function.
 */
final class WritingFunctions {

    private static final int MOST_FUNCTIONS = 1_000;

    private final Map<String, Boolean> canWrite = new LinkedHashMap<>();

    boolean contain(SqlStatement statement) {
        return statement.plainRoutine().map(canWrite::get).orElse(false);
    }

    /** Asks for the new functions of a request, and then runs a task. */
    void learn(Request request, Protocol protocol, Protocol.Server server, Runnable then) {
        Optional<String> function = request.statements().stream()
                .filter(each -> each.has(Trait.RUNS_CODE) && canWrite.size() < MOST_FUNCTIONS)
                .flatMap(each -> each.plainRoutine().stream())
                .filter(name -> !canWrite.containsKey(name))
                .findFirst();
        Optional<ByteBuffer> question = function.flatMap(protocol::questionOfFunction);
        if (question.isEmpty()) {
            then.run();
            return;
        }
        server.ask(question.get(), true, () -> {
            canWrite.put(function.orElseThrow(), protocol.session().rowCount() > 0);
            learn(request, protocol, server, then);
        });
    }
}
