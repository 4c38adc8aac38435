package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.image.RedisDirectives.Directive;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.redis.internal.command.Parameter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the configs of a container of Redis or Valkey. */
final class RedisConfigs {
    // Reference drop-in#what-you-can-ignore: `appendonly` | The testkit ignores that your `redis` container has no
    // append-only file, and writes one. So the server keeps its data after a kill. [An exploration](#redis) does this
    // without the entry
    /** If the user ignores this config, the server gets an append-only file. */
    static final String APPEND_ONLY = "appendonly";

    /** These configs place a server in its machine. */
    private static final Set<String> OF_PLACE =
            Set.of("bind", "protected-mode", "dir", "logfile", "pidfile", "daemonize", "dbfilename", "appendfilename");

    /** These configs tune the process, its files or its replicas, and the container has no replica. */
    private static final String OF_PROCESS =
            "tcp-backlog|supervised|always-show-logo|set-proc-title|proc-title-template|syslog-.*|crash-.*|oom-score-adj.*|disable-thp"
                    + "|jemalloc-.*|io-threads.*|active-defrag-.*|.*[-_]cpulist|unixsocket(perm)?|locale-collate|latency-.*|acllog-max-len"
                    + "|rdbchecksum|rdb-del-sync-files|.*-incremental-fsync|appenddirname|no-appendfsync-on-rewrite|aof-timestamp-enabled"
                    + "|hll-sparse-max-bytes|repl-(diskless-.*|disable-tcp-nodelay|backlog-ttl)|master(auth|user)"
                    + "|hide-user-data-from-log|ignore-warnings|max-new-(tls-)?connections-per-cycle|bind-source-addr|socket-mark-id"
                    + "|shutdown-timeout|propagation-error-behavior|(replica|slave)-(announce-port|announced|ignore-.*)";

    // Reference drop-in#redis: configs of a Redis Cluster that matter only between several nodes, such as
    // `cluster-port` and `cluster-migration-barrier` | They have no effect, because a container with `--cluster-enabled
    // yes` becomes a cluster of only one node
    /** These configs concern only the other nodes of a cluster and the file in which a node remembers them, and the container has one node. */
    private static final String OF_PEERS =
            "cluster-(config-file|port|migration-barrier|allow-replica-migration|(replica|slave)-no-failover|link-sendbuf-limit)";

    /** The testkit's servers lack these configs, and always behave as with these values. */
    private static final String ALWAYS =
            "enable-(debug-command|module-command|protected-configs) no|tls-port 0|cluster-preferred-endpoint-type ip"
                    + "|cluster-allow-pubsubshard-when-down yes|acl-pubsub-default resetchannels|maxmemory-clients 0";

    private static final String ADDING_UP = "save|rename-command|client-output-buffer-limit";

    private RedisConfigs() {}

    /** {@return the configs that act} They can have the port. */
    static Map<String, String> of(Recipe recipe, List<Directive> directives) {
        Map<String, String> known = new LinkedHashMap<>();
        Set<String> unknown = new LinkedHashSet<>();
        var parameters = new io.embeddedcluster.redis.internal.command.Settings(Map.of());
        for (Directive directive : directives) {
            String name = directive.name();
            if (OF_PLACE.contains(name) || Settings.ignores(name)) {
                continue;
            }
            Optional<String> present = name.matches("port|rename-command")
                    ? Optional.of(name)
                    : parameters.find(name).map(Parameter::name);
            if (present.isPresent()) {
                known.merge(
                        present.get(),
                        directive.value(),
                        (earlier, later) ->
                                name.matches(ADDING_UP) && !later.isEmpty() ? (earlier + " " + later).strip() : later);
            } else if (name.matches(OF_PROCESS) || name.matches(OF_PEERS)) {
                recipe.tolerate(List.of(name));
            } else if (!(name + " " + String.join(" ", directive.values())).matches(ALWAYS)) {
                // Reference drop-in#redis: `cluster-announce-hostname`, `redis-cli --cluster` | The testkit does not
                // support them, and refuses them
                unknown.add(name);
            }
        }
        if (recipe.image().is("bitnami.*")) {
            recipe.takeVariable("REDIS_PASSWORD")
                    .or(() -> recipe.takeVariable("VALKEY_PASSWORD"))
                    .ifPresent(password -> known.put("requirepass", password));
        }
        if (!unknown.isEmpty()) {
            throw new RefusedPartException(
                    "config: " + String.join(", ", unknown) + " (expected: a config that the testkit serves, such as "
                            + SimilarNames.of(
                                    unknown.iterator().next(),
                                    parameters.all().stream()
                                            .map(Parameter::name)
                                            .toList())
                            + ")",
                    unknown);
        }
        return known;
    }

    /** The command is the program, then perhaps a config file, and then configs such as {@code --maxmemory 1mb}. The image adds a missing program. */
    static List<Directive> given(Recipe recipe) {
        List<String> words = recipe.commandWithoutShell();
        if (!words.isEmpty() && !words.get(0).matches("(?s)\\S*(redis|valkey)-server|--.+|\\S+\\.conf")) {
            throw recipe.refusalOfCommand();
        }
        List<String> arguments =
                words.stream().dropWhile(word -> word.matches("\\S*-server")).toList();
        if (arguments.isEmpty() || arguments.get(0).startsWith("--")) {
            return RedisDirectives.ofArguments(arguments);
        }
        String path = arguments.get(0);
        String text = recipe.takeFile(path, all -> all.replaceAll("(?<=\\A|\\n)([ \\t]*#)[^\\r\\n]*", "$1"));
        return Stream.concat(
                        RedisDirectives.ofFile(path, text).stream(),
                        RedisDirectives.ofArguments(arguments.subList(1, arguments.size())).stream())
                .toList();
    }
}
