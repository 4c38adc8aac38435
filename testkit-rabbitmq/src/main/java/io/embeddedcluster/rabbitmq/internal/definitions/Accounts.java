package io.embeddedcluster.rabbitmq.internal.definitions;

import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.QueueKind;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;
import io.embeddedcluster.rabbitmq.internal.topology.User;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;

/**
 * Reads users, virtual hosts and permissions.
 *
 * @spec https://www.rabbitmq.com/docs/access-control Access control
 */
public final class Accounts {

    /** The key in the metadata of a virtual host that forbids its deletion. */
    public static final String PROTECTED = "protected_from_deletion";

    /** The key in the metadata of a virtual host with the type of its new queues. */
    public static final String QUEUE_TYPE = "default_queue_type";

    private static final List<String> ALGORITHMS = List.of(User.DEFAULT_ALGORITHM, "SHA-512", "MD5");

    private Accounts() {}

    /** {@return a user} A user without a password cannot log in. */
    public static User user(Fields fields) {
        String name = fields.text("name");
        if (fields.get("tags").isEmpty()) {
            throw new InvalidInputException("tags is missing", "tags_not_present");
        }
        requireNoLimits(fields, "users");
        if (fields.get("password").isEmpty()) {
            return new User(name, hash(fields), algorithm(fields), fields.words("tags"));
        } else if (fields.get("password_hash").isPresent()) {
            throw new InvalidInputException(
                    "the user has both password and password_hash", "both_password_and_password_hash_are_provided");
        }
        return User.withPassword(name, fields.text("password"), fields.words("tags"));
    }

    private static String hash(Fields fields) {
        try {
            return Base64.getEncoder().encodeToString(Base64.getDecoder().decode(fields.text("password_hash", "")));
        } catch (IllegalArgumentException e) {
            throw fields.wrong("password_hash", "Base64");
        }
    }

    private static String algorithm(Fields fields) {
        String module = fields.text("hashing_algorithm", module(User.DEFAULT_ALGORITHM));
        return ALGORITHMS.stream()
                .filter(algorithm -> module(algorithm).equals(module))
                .findFirst()
                .orElseThrow(() -> fields.wrong(
                        "hashing_algorithm",
                        "one of " + ALGORITHMS.stream().map(Accounts::module).toList()));
    }

    /** {@return RabbitMQ's name for an algorithm of the JDK} */
    static String module(String algorithm) {
        return "rabbit_password_hashing_" + algorithm.replace("-", "").toLowerCase(Locale.ROOT);
    }

    /** {@return whether a file gives a user another password than this password} False for a broken file, which its import refuses. */
    public static boolean changesPassword(String json, String name, String password) {
        try {
            return Fields.parse(json).objects("users").stream()
                    .filter(entry -> entry.text("name").equals(name))
                    .anyMatch(entry -> !user(entry).hasPassword(password));
        } catch (InvalidInputException broken) {
            return false;
        }
    }

    /** {@return the names in a list of a file, such as {@code users}} Empty for a broken file, which its import refuses. */
    public static List<String> names(String json, String list) {
        try {
            return Fields.parse(json).objects(list).stream()
                    .map(entry -> entry.text("name"))
                    .toList();
        } catch (InvalidInputException broken) {
            return List.of();
        }
    }

    static boolean hasLimits(Fields fields) {
        return fields.get("limits")
                .filter(limits -> !List.of("{}", "[]").contains(limits.toString()))
                .isPresent();
    }

    static void requireNoLimits(Fields fields, String owners) {
        if (hasLimits(fields)) {
            throw InvalidInputException.lacking("limits of " + owners);
        }
    }

    /** {@return the metadata of a virtual host, from the body of a request} */
    public static Table metadata(Fields fields) {
        if (fields.flag("tracing", false)) {
            throw InvalidInputException.lacking("tracing of messages");
        }
        requireNoLimits(fields, "virtual hosts");
        Table metadata = Table.EMPTY
                .with("description", fields.text("description", ""))
                .with("tags", FieldValue.of(fields.words("tags")));
        return queueType(fields)
                .map(kind -> metadata.with(QUEUE_TYPE, kind.word()))
                .orElse(metadata);
    }

    /** {@return the metadata of a virtual host, from a file} */
    static Table exportedMetadata(Fields fields) {
        Fields inner = fields.object("metadata");
        if (queueType(fields).isPresent() && !queueType(fields).equals(queueType(inner))) {
            throw new InvalidInputException(
                    "RabbitMQ ignores " + QUEUE_TYPE + " in this place (expected: inside of metadata)");
        }
        Fields merged = new Fields(fields.json().deepCopy());
        inner.json().asMap().forEach(merged.json()::add);
        return inner.flag(PROTECTED, false)
                ? metadata(merged).with(PROTECTED, new FieldValue.Flag(true))
                : metadata(merged);
    }

    /** RabbitMQ 3 exports a missing type as the word {@code undefined}. */
    private static Optional<QueueKind> queueType(Fields fields) {
        String word = fields.text(QUEUE_TYPE, "undefined");
        Declarations.requireNoStream(word);
        return word.equals("undefined")
                ? Optional.empty()
                : Optional.of(QueueKind.of(word).orElseThrow(() -> fields.wrong(QUEUE_TYPE, "classic or quorum")));
    }

    /** {@return the changes that create or describe a virtual host} The user who creates a virtual host gets all rights in it. */
    public static List<Change> putVirtualHost(Topology topology, String name, Table metadata, String creator) {
        return topology.virtualHost(name)
                .map(old -> List.<Change>of(new Change.PutVirtualHost(
                        name,
                        old.metadata()
                                .get(PROTECTED)
                                .map(flag -> metadata.with(PROTECTED, flag))
                                .orElse(metadata))))
                .orElseGet(() -> List.of(
                        new Change.PutVirtualHost(name, metadata),
                        new Change.PutPermission(Permission.all(name, creator))));
    }

    /** {@return the permission of a user for a virtual host, or for the routing keys of one exchange} */
    public static Permission permission(Fields fields, boolean isForTopics) {
        fields.require(isForTopics ? "exchange" : "configure", "write", "read");
        try {
            return new Permission(
                    fields.text("vhost"),
                    fields.text("user"),
                    isForTopics ? Optional.of(fields.text("exchange")) : Optional.empty(),
                    List.of(isForTopics ? "" : fields.text("configure"), fields.text("write"), fields.text("read")));
        } catch (PatternSyntaxException e) {
            throw notRegular(e);
        }
    }

    /** {@return the error for a wrong regular expression} */
    public static InvalidInputException notRegular(PatternSyntaxException cause) {
        return new InvalidInputException(
                "\"" + cause.getPattern() + "\" is not a regular expression: " + cause.getDescription());
    }
}
