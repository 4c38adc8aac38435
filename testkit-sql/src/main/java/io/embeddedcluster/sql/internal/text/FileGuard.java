package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.sql.internal.text.FileStatements.Offence;
import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import io.embeddedcluster.sql.internal.text.Words.Word;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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

    private static final String REASON = ", because this PostgreSQL runs on your machine, and not in a container";

    /** Each statement that {@link FileStatements} knows has one of these words, so most texts need no further look. */
    private static final Pattern SUSPECT =
            Pattern.compile("(?i)copy|system|tablespace|options|lo_..port|pg_(file|read|ls|stat_file)");

    private static final Set<String> END = Set.of(";");

    /**
     * The nesting depth of SQL inside of strings, as in an {@code EXECUTE} inside of a {@code DO}. If PostgreSQL runs
     * without Docker, the testkit checks that such SQL does not access your files. It refuses a statement that is
     * nested deeper and contains a word such as {@code COPY}.
     */
    @Limit("SQL links")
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

    // Reference databases#refused-statements: The testkit checks the SQL that passes its proxy, and the SQL of scripts
    // and of `psql`. It also looks inside of `DO`, of functions, and of the strings of an `EXECUTE`.
    // Reference databases#refused-statements: If a request contains a refused statement, the whole request fails, even
    // if the server would never reach this statement.
    // Reference databases#refused-statements: You can still create a PL/pgSQL function that contains a refused
    // statement, so that your migrations pass. But each call of this function fails.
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
        Tokenizer tokenizer = new Tokenizer(sql, dialect);
        for (Token first = tokenizer.next(); first != null; first = tokenizer.next()) {
            String text = mayOffend(first, tokenizer) ? sql.substring(first.index(), tokenizer.index()) : "";
            if (!SUSPECT.matcher(text).find()) {
                continue;
            }
            Optional<Words> words = Words.of(text, dialect);
            if (words.isEmpty()) {
                return "DO " + failingBody(Offence.TOO_LONG);
            }
            Words statement = words.get().split(END).getFirst();
            Optional<Offence> offence = offence(statement, 0);
            if (offence.isEmpty()) {
                continue;
            }
            Optional<Word> body = body(statement).filter(_ -> statement.createsRoutine() && isPlPgSql(statement));
            if (body.isEmpty() || FileStatements.offence(statement).isPresent()) {
                return "DO " + failingBody(offence.get());
            }
            checked.append(sql, copiedCount, first.index() + body.get().beginIndex())
                    .append(' ')
                    .append(failingBody(offence.get()));
            copiedCount = first.index() + body.get().endIndex();
        }
        return copiedCount == 0
                ? sql
                : checked.append(sql, copiedCount, sql.length()).toString();
    }

    /** Reads to the end of a statement, and keeps no word, because a statement about rows can have millions of values. */
    private static boolean mayOffend(Token first, Tokenizer tokenizer) {
        boolean mayOffend = !FileStatements.OF_ROWS.contains(first.key());
        for (Token token = first; token != null && !END.contains(token.key()); token = tokenizer.next()) {
            mayOffend |= FileStatements.isFunction(token.name().toUpperCase(Locale.ROOT));
        }
        return mayOffend;
    }

    private static String failingBody(Offence offence) {
        return "$testkit$BEGIN RAISE insufficient_privilege USING MESSAGE = 'the testkit refuses " + offence.what()
                + REASON + " (expected: " + offence.expected() + ")'; END$testkit$";
    }

    private static boolean isPlPgSql(Words statement) {
        return statement
                .indexesOf("LANGUAGE"::equals)
                .mapToObj(index -> statement.at(index + 1))
                .anyMatch(name -> name.key().equals("PLPGSQL") || name.content().equalsIgnoreCase("plpgsql"));
    }

    private Optional<Offence> offence(Words statement, int level) {
        return FileStatements.offence(statement)
                .or(() -> body(statement).flatMap(body -> offenceInCode(body.content(), level + 1)));
    }

    /** {@return the string with the code of a DO, a function or a procedure} */
    private static Optional<Word> body(Words statement) {
        boolean creates = statement.has("CREATE");
        return statement
                .indexesOf(Words.STRING::equals)
                .filter(index -> statement.key(index - 1).equals("DO")
                        || (statement.key(index - 3).equals("DO")
                                && statement.key(index - 2).equals("LANGUAGE"))
                        || (statement.key(index - 1).equals("AS") && creates))
                .mapToObj(statement::at)
                .findFirst();
    }

    // Reference databases#ways-that-stay-open: SQL that a function reads from a table, gets as an argument, or builds
    // in several steps; and SQL that `dblink` sends.
    // Reference databases#ways-that-stay-open: Functions in C or in an untrusted language such as `plpython3u`, and
    // `LOAD`.
    private Optional<Offence> offenceInCode(String code, int level) {
        if (!SUSPECT.matcher(code).find()) {
            return Optional.empty();
        }
        Optional<Words> words = level > MOST_LEVELS ? Optional.empty() : Words.of(code, dialect);
        if (words.isEmpty()) {
            return Optional.of(Offence.TOO_LONG);
        }
        return Stream.concat(
                        words.get().split(END).stream().map(statement -> offence(statement, level)),
                        DynamicSql.of(words.get()).map(text -> offenceInCode(text, level + 1)))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
