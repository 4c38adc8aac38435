package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.internal.kafka.config.AuthorizerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The logins and the TLS of a container of Kafka. All listeners share the users, the mechanisms and the keys.
 *
 * @param setup without the configs that the other components stand for
 * @param users the passwords by the names
 */
record KafkaSecurity(KafkaSetup setup, Map<String, String> users, Optional<SSLContext> keys) {
    private static final String MECHANISMS = "sasl.enabled.mechanisms";
    private static final String OF_LISTENER = "listener\\.name\\..*?\\.(?=(ssl|sasl)\\.)";
    private static final Pattern JAAS_FILE = Pattern.compile("-Djava\\.security\\.auth\\.login\\.config=(\\S+)");
    private static final Pattern COMMENT_OR_QUOTED =
            Pattern.compile("(//[^\\r\\n]*|/\\*.*?\\*/)|\"[^\"]*\"|'[^']*'", Pattern.DOTALL);
    private static final Pattern PLAIN_USER =
            Pattern.compile("\\buser_([^\\s=]+)\\s*=\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\\s;]+))");
    private static final Pattern SCRAM_USER =
            Pattern.compile("SCRAM-SHA-\\d+=\\[name=\"?([^,\"]+)\"?,password=\"?([^\\]\"]+)\"?]");

    /** Our brokers reach one another without TLS and without a login. */
    private static final String BETWEEN_BROKERS =
            "sasl\\.mechanism\\.(inter\\.broker|controller)\\.protocol|ssl\\.endpoint\\.identification\\.algorithm|zookeeper\\.set\\.acl";

    /** Takes all variables of the broker. */
    static KafkaSecurity of(Recipe recipe) {
        String options = recipe.takeVariable("KAFKA_OPTS").orElse("");
        KafkaSetup given = new KafkaSetup(KafkaRecipe.configs(recipe));
        if (given.protocols().stream().allMatch(SecurityProtocol.PLAINTEXT::equals)) {
            return new KafkaSecurity(given, Map.of(), Optional.empty());
        }
        recipe.preferDocker("TLS or SASL");
        recipe.dropVariables("ZOOKEEPER_SASL_ENABLED");
        Map<String, String> configs = ofAllListeners(given.configs());
        configs.keySet().removeIf(name -> name.matches(BETWEEN_BROKERS));
        configs.replace(
                AuthorizerConfig.CLASS_NAME, "kafka.security.authorizer.AclAuthorizer", AuthorizerConfig.STANDARD);
        String jaas = Objects.requireNonNullElse(configs.remove("sasl.jaas.config"), "")
                + JAAS_FILE
                        .matcher(options)
                        .results()
                        .map(path -> " " + withoutComments(recipe.takeFile(path.group(1))))
                        .collect(Collectors.joining());
        String protocols = given.protocols().toString();
        Map<String, String> users = protocols.contains("SASL") ? users(jaas, configs) : Map.of();
        Optional<SSLContext> keys =
                protocols.contains("SSL") ? Optional.of(new KafkaKeys(recipe, configs).takeAll()) : Optional.empty();
        boolean unusedAreOfClients = recipe.dropFiles(KafkaKeys.SECRETS + ".*");
        return new KafkaSecurity(new KafkaSetup(configs), users, keys);
    }

    private static String withoutComments(String jaas) {
        return COMMENT_OR_QUOTED.matcher(jaas).replaceAll(part -> part.group(1) == null ? "$0" : " ");
    }

    private static Map<String, String> ofAllListeners(Map<String, String> given) {
        Map<String, String> configs = new TreeMap<>();
        new TreeMap<>(given)
                .forEach((name, value) -> configs.merge(name.replaceFirst(OF_LISTENER, ""), value, (one, other) -> {
                    if (name.endsWith(MECHANISMS)) {
                        return Stream.of((one + "," + other).split("\\s*,\\s*"))
                                .distinct()
                                .collect(Collectors.joining(","));
                    } else if (name.endsWith("jaas.config")) {
                        return one + " " + other;
                    } else if (!one.equals(other)) {
                        throw new RefusedPartException(
                                name + " (expected: the same value for all listeners)", List.of(name));
                    }
                    return one;
                }));
        return configs;
    }

    // Reference drop-in#kafka: SASL | The mechanisms PLAIN and SCRAM work. Declare users in JAAS configs, in the JAAS
    // file that `KAFKA_OPTS` names, with `--add-scram` in the start script, or through `Admin`. If JAAS declares no
    // user, the testkit creates the user `client` with the password `client-secret`
    private static Map<String, String> users(String jaas, Map<String, String> configs) {
        String mechanisms = configs.getOrDefault(MECHANISMS, "GSSAPI");
        if (!mechanisms.matches("((PLAIN|SCRAM-SHA-\\d+)[, ]*)+")) {
            throw new IllegalArgumentException(
                    "SASL with " + mechanisms + " (expected: PLAIN or SCRAM in " + MECHANISMS + ")");
        }
        Map<String, String> users = new LinkedHashMap<>();
        PLAIN_USER
                .matcher(jaas)
                .results()
                .forEach(user -> Stream.of(user.group(2), user.group(3), user.group(4))
                        .filter(Objects::nonNull)
                        .forEach(password -> users.put(user.group(1), password)));
        return users;
    }

    ClusterBuilder secure(ClusterBuilder builder) {
        List<SecurityProtocol> protocols = setup.protocols();
        protocols.stream().limit(1).forEach(builder::security);
        protocols.stream().skip(1).forEach(builder::extraListeners);
        users.forEach(builder::user);
        return builder;
    }

    // Reference drop-in#kafka: a start command that adds SCRAM users by inserting `--add-scram` into a file of the
    // image | The testkit does not support this edit, so the container needs Docker
    /** Adds the users of {@code kafka-storage format --add-scram}. */
    static void addScramUsers(String script, Cluster cluster) {
        SCRAM_USER
                .matcher(script)
                .results()
                .filter(user -> !cluster.users().names().contains(user.group(1)))
                .forEach(user -> cluster.users().add(user.group(1), user.group(2)));
    }
}
