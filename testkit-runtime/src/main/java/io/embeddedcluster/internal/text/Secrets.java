package io.embeddedcluster.internal.text;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what a secret is, for all systems. A value is a secret because of its name, as in {@code client_secret=…}, or because of its form, as the
 * login of a URL is. Each rule also fits a text whose end is cut off.
 *
 * <p>The records that the testkit compares keep their secrets, so no verdict depends on this class. A text loses them when it is {@link Shown}.
 */
public final class Secrets {

    /** Stands in the place of a secret. */
    public static final String HIDDEN = "[hidden]";

    // Reference reports#secrets: the value after a name that ends with a word such as `password`, `secret`, `token`,
    // `credentials`, `authorization`, `cookie`, `api key` or `private key` | `client_secret=…` in a form or a query,
    // `"accessToken":"…"` in JSON, `<password>…` in XML, the header `X-Api-Key: …`
    // Reference reports#secrets: the content of a column, a Redis key, a field of a hash or a znode, if its name
    // suggests a secret | the column `password_hash`, the key `shop:api-token`
    /** The last words of a name decide, so {@code token_type} and {@code author} are no secrets. Nor are the tokens that only mark a position. */
    private static final Pattern NAME = Pattern.compile(
            "(?:password|passwd|passphrase|pwd|secret|credentials?|authorization|cookie"
                    + "|(?<!(?:fencing|page|next|continuation|idempotency|lock|resume|sync) ?)token"
                    + "|(?:api|access|secret|private|signing|encryption|licen[cs]e|account|subscription|keystore) ?key"
                    + "|(?:^|auth |db |user |require)pass|(?:\\b|master)auth|jaas config|auth user info|client assertion|code verifier"
                    + "|jsessionid|phpsessid|(?:amz|goog|hub|oauth) signature|\\b(?:sig|otp|cvv|cvc))(?: ?(?:hash|confirm|confirmation|value|\\d+))?$");

    /** Each match of {@link #NAME} has one of these parts. Each request passes this class, and most texts need no pattern. */
    private static final List<String> CLUES = List.of(
            "pass pwd secret credential auth cookie token key jaas assertion verifier sessi sig otp cv".split(" "));

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\W_]+|(?<=[a-z])(?=[A-Z])");

    /** Longer than each ending that {@link #NAME} knows. */
    private static final int DECIDING_CHARS = 40;

    // Reference reports#secrets: the value in the error about a server config that the testkit refuses, if the name of
    // the config contains a word such as `key`, `sasl` or `auth` | `ssl.keystore.key`
    /** The name of a refused config can be misspelled, so a part of a word is enough. */
    private static final Pattern IN_CONFIG_NAME =
            Pattern.compile("(?i)pas[sw]|pwd|secret|jaas|sasl|key|store|token|credential|digest|auth|user_|licen[cs]e");

    private static final Pattern IN_CONFIG_VALUE = Pattern.compile("(?i)password|secret|-----BEGIN|://[^/]*@");

    // Reference reports#secrets: the arguments of a Redis command that can contain a password | `AUTH`, `HELLO`, `ACL`,
    // `CONFIG SET`, `MIGRATE`, `SENTINEL SET`
    private static final Pattern REDIS_COMMAND =
            Pattern.compile("auth|hello|migrate|acl\\|.*|config\\|[gs]et|sentinel\\|(set|config)");

    private static final String SQL_TEXT = "(?:E?'((?:[^'\\\\\\n]|''|\\\\.)*+)|\\$\\$([^$\\n]*+))";

    // Reference reports#secrets: a text with the form of a secret | the password in a URL, `Bearer …`, a JWT, a private
    // key in PEM, the options of a JAAS line, `PASSWORD '…'` and `IDENTIFIED BY '…'` in SQL
    private static final List<Form> FORMS = List.of(
            new Form(
                    "private key",
                    "-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,10}-----((?:\\[hidden]|[^-\"]|-(?!-))*+)"),
            new Form(
                    "loginmodule",
                    "LoginModule\\s+(?i:required|requisite|sufficient|optional)\\s+((?:\\w++=(?:\\\\?\"[^\"\\n]*+\"?|[^\\s;\"]*+)\\s*+)++)"),
            new Form("://", "://[^\\s/:\"]*+:(?:([^\\s/\"]{1,500})@|(?!\\d*+…)([^\\s/\"@…]++)…)"),
            new Form("://", "://([\\w-]{20,}+)@"),
            new Form("jdbc:oracle", "jdbc:oracle:\\w+:\\w+/([^\\s@]++)"),
            new Form("bearer ", "(?i:\\bbearer) ([\\w.~+/=-]{8,}+)"),
            new Form("eyj", "(?<![\\w-])(eyJ[\\w-]{8,}+(?:\\.[\\w.-]*+|(?=…)))"),
            new Form("password", "(?i)\\bpassword(?: for \\S{1,100} ?=)?[ (]{1,3}" + SQL_TEXT),
            new Form("identified", "(?i)\\bidentified (?:with \\w+ )?(?:by|as) " + SQL_TEXT),
            new Form("setuser", "(?i)\\bacl setuser \\S++ ([^\"\\n]++)"),
            new Form("config set", "(?i)\\bconfig set (?:requirepass|masterauth) ([^\\s\"]++)"));

    /** The sentences of the testkit have the word {@code AUTH} as the name of a request. */
    private static final Form REDIS_LOGIN =
            new Form("auth ", "(?m)\\bAUTH (?!\\d+ )([^\\s\"]++(?: [^\\s\"]++)?)(?=\"|$| SETNAME )");

    /** The testkit shows bytes that are no UTF-8 like this. */
    private static final Pattern HEXADECIMAL = Pattern.compile("0x((?:[0-9a-f]{2}){8,}+)[0-9a-f]?");

    /**
     * A form that makes a secret of the first group that has matched.
     *
     * @param clue in lower case; it spares most texts the pattern
     */
    private record Form(String clue, Pattern pattern) {

        Form(String clue, String pattern) {
            this(clue, Pattern.compile(pattern));
        }

        String hide(String text, String lowerCase) {
            return !lowerCase.contains(clue)
                    ? text
                    : pattern.matcher(text).replaceAll(found -> {
                        int group = found.start(1) < 0 ? 2 : 1;
                        return Matcher.quoteReplacement(text.substring(found.start(), found.start(group))
                                + HIDDEN
                                + text.substring(found.end(group), found.end()));
                    });
        }
    }

    private Secrets() {}

    // Reference reports#secrets: The testkit recognizes a secret only by its name or its form. So a password in a field
    // with a harmless name stays readable. Ordinary data stays readable too, such as the key of a record, or the fields
    // `author` and `nextPageToken`.
    /** {@return whether a field, header, column or key with this name holds a secret} */
    public static boolean isName(String name) {
        String end = name.substring(Math.max(0, name.length() - DECIDING_CHARS));
        return hasClue(end)
                && NAME.matcher(BETWEEN_WORDS
                                .matcher(end)
                                .replaceAll(" ")
                                .strip()
                                .toLowerCase(Locale.ROOT))
                        .find();
    }

    static boolean hasClue(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return CLUES.stream().anyMatch(lowerCase::contains);
    }

    /** {@return whether the value of a config may be a secret} Users copy configs from production, so a doubt is enough. */
    public static boolean isConfig(String name, String value) {
        return IN_CONFIG_NAME.matcher(name).find()
                || IN_CONFIG_VALUE.matcher(value).find()
                || isName(name)
                || !hide(value).equals(value);
    }

    /** {@return whether the arguments or the reply of a Redis command, such as {@code config|set}, can have a password} */
    public static boolean isRedisCommand(String name) {
        return REDIS_COMMAND.matcher(name).matches();
    }

    /** {@return the URL of a database without its login and its options} Each driver has its own syntax for options, and any option can be a password. */
    public static String bareUrl(String url) {
        return url.replaceFirst("(?s)[?;:,(][\\w.]+=.*", "")
                .replaceFirst("(?s)(//|thin:|oci:).*@", "$1")
                .replaceFirst("(?s)[?;].*", "");
    }

    /** {@return a value for a record that does not keep its name} A secret gets a name, so that {@link #hide} still knows it. */
    public static String labelled(String name, String value) {
        return isName(name) ? field("secret", value) : value;
    }

    /** {@return {@code name=value}} A secret gets quotes, so that {@link #hide} finds its end. */
    public static String field(String name, String value) {
        return isName(name)
                ? name + "='" + value.replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n") + "'"
                : name + "=" + value;
    }

    // Reference reports#secrets: The testkit hides secrets only in its output. Internally, it uses the real values, so
    // two requests that differ only in a secret still count as different.
    // Reference reports#secrets: The testkit hides nothing in the values that it returns to your test, such as a record
    // that the test reads. Outside of an exploration, it also does not change what your test prints, or the messages of
    // your assertions.
    /** {@return a text of an application or a client without its secrets} */
    public static String hide(String text) {
        return NamedValues.hide(REDIS_LOGIN.hide(hideForms(text), text.toLowerCase(Locale.ROOT)), true);
    }

    /** {@return the same for sentences of the testkit} In them, a colon or a space after a word such as {@code token} begins no secret. */
    static String hideInSentences(String text) {
        return NamedValues.hide(hideForms(text), false);
    }

    private static String hideForms(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT);
        String shown = text.contains("0x")
                ? HEXADECIMAL.matcher(text).replaceAll(found -> hideBytes(found.group(1), found.group()))
                : text;
        for (Form form : FORMS) {
            shown = form.hide(shown, lowerCase);
        }
        return shown;
    }

    private static String hideBytes(String digits, String whole) {
        String text = new String(HexFormat.of().parseHex(digits), StandardCharsets.ISO_8859_1);
        return hide(text).equals(text) ? whole : "0x" + HIDDEN;
    }
}
