package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.redis.internal.command.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the configs of a container of Redis or Valkey. */
final class RedisConfigs {
    /** If the user ignores this config, the server has the append-only file of the testkit's servers. */
    static final String APPEND_ONLY = "appendonly";

    /** These configs place a server in its machine. */
    private static final Set<String> OF_PLACE =
            Set.of("bind", "protected-mode", "dir", "logfile", "pidfile", "daemonize", "dbfilename", "appendfilename");

    /** These configs tune the process, its files or its replicas, and the container has no replica. */
    private static final String OF_PROCESS =
            "tcp-backlog|supervised|always-show-logo|set-proc-title|proc-title-template|syslog-.*|crash-.*|oom-score-adj.*|disable-thp"
                    + "|jemalloc-.*|io-threads.*|active-defrag-.*|.*[-_]cpulist|unixsocket(perm)?|locale-collate|latency-.*|acllog-max-len"
                    + "|rdbchecksum|rdb-del-sync-files|.*-incremental-fsync|appenddirname|no-appendfsync-on-rewrite|aof-timestamp-enabled"
                    + "|hll-sparse-max-bytes|repl-(diskless-.*|disable-tcp-nodelay|backlog-ttl)|master(auth|user)|cluster-config-file";

    private RedisConfigs() {}

    /** {@return the configs that act} They can have the port. */
    static Map<String, String> of(Recipe recipe) {
        Map<String, String> configs = given(recipe);
        configs.keySet().removeIf(name -> OF_PLACE.contains(name) || Settings.ignores(name));
        if (recipe.image().is("bitnami.*")) {
            recipe.takeVariable("REDIS_PASSWORD")
                    .or(() -> recipe.takeVariable("VALKEY_PASSWORD"))
                    .ifPresent(password -> configs.put("requirepass", password));
        }
        Map<String, String> known = new LinkedHashMap<>();
        List<String> unknown = new ArrayList<>();
        var parameters = new io.embeddedcluster.redis.internal.command.Settings(Map.of());
        configs.forEach((name, value) -> {
            Optional<String> present = name.matches("port|rename-command")
                    ? Optional.of(name)
                    : parameters.find(name).map(Parameter::name);
            if (present.isPresent()) {
                known.put(present.get(), value);
            } else if (name.matches(OF_PROCESS)) {
                recipe.tolerate(List.of(name));
            } else {
                unknown.add(name);
            }
        });
        if (!unknown.isEmpty()) {
            throw new RefusedPartException(
                    "config: " + String.join(", ", unknown) + " (expected: a config that the testkit serves, such as "
                            + SimilarNames.of(
                                    unknown.get(0),
                                    parameters.all().stream()
                                            .map(Parameter::name)
                                            .toList()) + ")",
                    unknown);
        }
        return known;
    }

    /** The command is the program, then perhaps a config file, and then configs such as {@code --maxmemory 1mb}. The image adds a missing program. */
    private static Map<String, String> given(Recipe recipe) {
        recipe.requireCommand("(\\S*(redis|valkey)-server|--\\S+|\\S+\\.conf)( .*)?");
        String arguments = String.join(" ", recipe.command()).replaceFirst("^\\S*-server", "");
        List<String> parts = List.of((" " + arguments).split("\\s--", -1));
        Stream<String> ofFile = parts.get(0).isBlank()
                ? Stream.empty()
                : recipe.takeFile(parts.get(0).strip(), text -> text.replaceAll("(?md)^[ \\t]*#.*", ""))
                        .lines();
        Map<String, String> configs = new LinkedHashMap<>();
        Stream.concat(ofFile, parts.stream().skip(1))
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    String[] words = (line + " ").split("\\s+", 2);
                    String name = words[0].toLowerCase(Locale.ROOT);
                    String value = words[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
                    configs.merge(
                            name,
                            value,
                            (earlier, later) ->
                                    name.matches("save|rename-command|client-output-buffer-limit") && !later.isEmpty()
                                            ? (earlier + " " + later).strip()
                                            : later);
                });
        return configs;
    }
}
