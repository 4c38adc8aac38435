package io.embeddedcluster.dropin.internal.command;

import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.text.FileGuard;
import io.embeddedcluster.sql.internal.text.PsqlScript;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code psql} and {@code pg_isready}. The image trusts its own programs, so they need no password.
 *
 * @param admin leads to the server without a link
 * @param versionHint a sentence for each error; can be empty
 */
public record PostgresTools(Login admin, String versionHint) {
    private static final String OF_SERVER = "-h|--host|-p|--port|-U|--username|-d|--dbname";
    private static final String OF_SQL = "-c|--command|-f|--file";
    private static final String OF_VARIABLES = "-v|--set|--variable";

    private static final int NO_CONNECTION = 2;
    private static final int FAILED_SCRIPT = 3;

    /** {@return the programs by their names} */
    public Map<String, Program> programs() {
        return Map.of("psql", this::psql, "pg_isready", this::isReady);
    }

    private Optional<String> server(Invocation call, Options options) {
        return call.server(options.value("-h|--host").orElse(""), port(options))
                .map(link -> admin.url().address());
    }

    private static String port(Options options) {
        return options.value("-p|--port").orElse("5432");
    }

    private Output isReady(Invocation call) {
        Options options = new Options(call.arguments(), "-q|--quiet", OF_SERVER + "|-t|--timeout");
        boolean isUp = server(call, options).isPresent();
        String line = options.value("-h|--host").orElse("/var/run/postgresql") + ":" + port(options)
                + (isUp ? " - accepting connections\n" : " - no response\n");
        return new Output(isUp ? 0 : NO_CONNECTION, options.has("-q|--quiet") ? "" : line, "");
    }

    private Output psql(Invocation call) {
        Options options = new Options(
                call.arguments(),
                "-t|--tuples-only|-A|--no-align|-q|--quiet|-X|--no-psqlrc|-w|--no-password",
                String.join("|", OF_SERVER, OF_SQL, OF_VARIABLES, "-F|--field-separator"));
        String user = options.value("-U|--username")
                .or(() -> options.words().stream().skip(1).findFirst())
                .or(() -> call.variable("PGUSER"))
                .orElse("root");
        String database = options.value("-d|--dbname")
                .or(() -> options.words().stream().findFirst())
                .or(() -> call.variable("PGDATABASE"))
                .orElse(user);
        if (database.matches(".*(=|://).*")
                || !options.all(OF_VARIABLES).stream()
                        .allMatch(option -> option.getValue().matches("ON_ERROR_STOP=(1|on)"))) {
            throw new IllegalArgumentException(
                    "a variable or a URL (expected: only ON_ERROR_STOP=1, and the name of a database)");
        }
        try (Socket socket = Invocation.connect(server(call, options))) {
            PsqlSession session = new PsqlSession(socket, admin, options);
            Output login = session.logIn(database)
                    .then(session.query("set session authorization \"" + user.replace("\"", "\"\"") + "\""));
            return login.isSuccess()
                    ? runAll(session, options, call)
                    : Output.failure(
                            NO_CONNECTION, "psql: error: " + login.err().strip());
        } catch (IOException e) {
            return Output.failure(NO_CONNECTION, "psql: error: connection to server failed: " + e.getMessage());
        }
    }

    /** An error in a script changes the exit code only with {@code ON_ERROR_STOP}. */
    private Output runAll(PsqlSession session, Options options, Invocation call) throws IOException {
        Output all = Output.NONE;
        for (Map.Entry<String, String> source :
                options.has(OF_SQL) ? options.all(OF_SQL) : List.of(Map.entry("-f", "-"))) {
            boolean isScript = source.getKey().matches("-f|--file");
            String text = !isScript
                    ? source.getValue()
                    : source.getValue().equals("-") ? call.input() : call.file(source.getValue());
            String name = !isScript ? "-c" : source.getValue().equals("-") ? "<stdin>" : source.getValue();
            List<PsqlScript.Statement> statements = PsqlScript.statements(name, text);
            if (statements.stream().anyMatch(statement -> statement.database().isPresent())) {
                throw new IllegalArgumentException("a command with a backslash (expected: only SQL)");
            }
            for (PsqlScript.Statement statement :
                    isScript ? statements : List.of(new PsqlScript.Statement(text, 1, Optional.empty(), 0))) {
                String place = isScript
                        ? "psql:" + name + ":"
                                + statement.lineAt(statement.sql().length()) + ": "
                        : "";
                all = all.then(explained(session.query(FileGuard.OF_SCRIPTS.checked(statement.sql())), place));
                if (!all.isSuccess() && options.has(OF_VARIABLES)) {
                    return all.then(new Output(isScript ? FAILED_SCRIPT : 1, "", ""));
                }
            }
            all = isScript ? all.then(Output.NONE) : all;
        }
        return all;
    }

    /** A refusal of the testkit must not pass as an error of a script, which psql forgives. */
    private Output explained(Output output, String place) {
        if (output.isSuccess()) {
            return output;
        } else if (FileGuard.hasCaused(output.err())) {
            throw new IllegalArgumentException(place + output.err().strip());
        }
        String hint = versionHint.isEmpty() ? "" : "HINT:  " + versionHint + "\n";
        return new Output(output.exitCode(), output.out(), place + output.err() + hint);
    }
}
