package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.sql.internal.text.Words.Word;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a PostgreSQL that runs on this machine away from the files and programs of the machine. PostgreSQL has no setting that limits a superuser,
 * so the guard replaces such SQL with SQL that fails. The server itself then reports the reason, and gives up the transaction.
 * The link, the scripts and {@code psql} all use the guard.
 *
 * <p>The guard reads only the text, so it prevents accidents, and no attacks.
 */
public final class FileGuard {

    /** The guard of scripts, which have PostgreSQL's default syntax. */
    public static final FileGuard OF_SCRIPTS = new FileGuard(new SqlScanner(false, false));

    private static final String REASON =
            ", because this PostgreSQL runs on your machine, and not in a container (expected: a relative path, or the data through the driver, as in COPY with STDIN or STDOUT)";

    /** Each statement that {@link FileStatements} knows has one of these words, so most texts need no further look. */
    private static final Pattern SUSPECT =
            Pattern.compile("(?i)copy|system|tablespace|options|lo_..port|pg_(file|read|ls|stat_file)");

    private static final Pattern FORMAT_SPECIFIER = Pattern.compile("%[\\d$*-]*[sIL]");
    private static final Set<String> END = Set.of(";");

    /** SQL can stand in a string, inside of a body, inside of a string. */
    private static final int MOST_LEVELS = 8;

    private final SqlScanner dialect;

    /** Makes a guard for texts in a dialect. */
    public FileGuard(SqlScanner dialect) {
        this.dialect = dialect;
    }

    /** {@return whether the message of an error comes from the guard} */
    public static boolean hasCaused(String message) {
        return message.contains(REASON);
    }

    /**
     * Returns the text that the server may get instead of a text of the client; an equal text if it is harmless.
     * A migration can define a function that no test calls, so a function in PL/pgSQL fails only at its call.
     */
    public String checked(String sql) {
        if (!SUSPECT.matcher(sql).find()) {
            return sql;
        }
        StringBuilder checked = new StringBuilder();
        int copiedCount = 0;
        for (Words statement : Words.of(sql, dialect).split(END)) {
            Optional<String> offence = offence(statement, 0);
            if (offence.isEmpty()) {
                continue;
            }
            Optional<Word> body = body(statement).filter(any -> statement.createsRoutine() && isPlPgSql(statement));
            if (body.isEmpty() || FileStatements.offence(statement).isPresent()) {
                return "DO " + failingBody(offence.get());
            }
            checked.append(sql, copiedCount, body.get().beginIndex())
                    .append(' ')
                    .append(failingBody(offence.get()));
            copiedCount = body.get().endIndex();
        }
        return checked.append(sql, copiedCount, sql.length()).toString();
    }

    private static String failingBody(String offence) {
        return "$testkit$BEGIN RAISE insufficient_privilege USING MESSAGE = 'the testkit refuses " + offence + REASON
                + "'; END$testkit$";
    }

    private static boolean isPlPgSql(Words statement) {
        return statement
                .indexesOf("LANGUAGE"::equals)
                .mapToObj(index -> statement.at(index + 1))
                .anyMatch(name -> name.key().equals("PLPGSQL") || name.content().equalsIgnoreCase("plpgsql"));
    }

    private Optional<String> offence(Words statement, int level) {
        return FileStatements.offence(statement)
                .or(() -> body(statement).flatMap(body -> offenceInCode(body.content(), level + 1)));
    }

    /** {@return the string with the code of a DO, a function or a procedure} */
    private static Optional<Word> body(Words statement) {
        return statement
                .indexesOf(Words.STRING::equals)
                .filter(index -> statement.key(index - 1).equals("DO")
                        || (statement.key(index - 3).equals("DO")
                                && statement.key(index - 2).equals("LANGUAGE"))
                        || (statement.key(index - 1).equals("AS") && statement.has("CREATE")))
                .mapToObj(statement::at)
                .findFirst();
    }

    private Optional<String> offenceInCode(String code, int level) {
        if (level > MOST_LEVELS) {
            return Optional.empty();
        }
        Words words = Words.of(code, dialect);
        List<Words> pieces = words.has("EXECUTE") ? words.split(FileStatements.BEFORE_STATEMENT) : List.of();
        return Stream.concat(
                        words.split(END).stream().map(statement -> offence(statement, level)),
                        pieces.stream().map(piece -> offenceInCode(dynamicSql(piece), level + 1)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** {@return the strings of an EXECUTE or an assignment as one text, with a sign for each value between them} */
    private static String dynamicSql(Words statement) {
        if (!statement.has("EXECUTE") && statement.key(0).matches("RAISE|INSERT|UPDATE|DELETE|PERFORM|RETURN")) {
            return "";
        }
        String joined = statement
                .indexesOf(Words.STRING::equals)
                .mapToObj(index -> statement.at(index).content()
                        + (statement.key(index + 1).equals("|")
                                        && statement.at(index + 3).isString()
                                ? ""
                                : FileStatements.UNKNOWN))
                .collect(Collectors.joining());
        return FORMAT_SPECIFIER.matcher(joined).replaceAll(FileStatements.UNKNOWN);
    }
}
