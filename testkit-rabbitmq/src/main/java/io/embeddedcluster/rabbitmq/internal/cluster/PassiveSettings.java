package io.embeddedcluster.rabbitmq.internal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings that the nodes accept without an effect, because no client could notice them. A limit that would raise an alarm is refused.
 *
 * @spec https://www.rabbitmq.com/docs/configure#config-items Core Server Variables
 */
final class PassiveSettings {

    // Reference rabbitmq#ignored-settings: alarms | `disk_free_limit.absolute` below `100GB`,
    // `disk_free_limit.relative` below `5.0`, and `vm_memory_high_watermark.relative` from `0.1` to below `1`. To raise
    // an alarm, use the [faults](../rabbitmq.md) `diskAlarm()` or `memoryAlarm()`
    // Reference rabbitmq#ignored-settings: log and access | `log.…` except `log.exchange = true`; `loopback_users…`,
    // because all clients are local
    // Reference rabbitmq#ignored-settings: definitions | `definitions.import_backend = local_filesystem`,
    // `definitions.skip_if_unchanged`
    // Reference rabbitmq#ignored-settings: tuning | `num_acceptors.…`; `tcp_listen_options.…` for backlog, buffers,
    // `nodelay` and `keepalive`; `background_gc_…`, `collect_statistics_interval`, `default_worker_pool_size`,
    // `delegate_count`, `hipe_compile`, `memory_monitor_interval`, `mnesia_table_loading_retry_…`,
    // `queue_index_embed_msgs_below`, `raft.segment_max_entries`, `raft.wal_max_…`, `vm_memory_calculation_strategy`,
    // `vm_memory_high_watermark_paging_ratio`
    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "disk_free_limit\\.absolute",
                    value -> RabbitConfig.inBytes(value).matches("0*\\d{1,11}"),
                    "a size below 100GB; diskAlarm() raises the alarm"),
            Kind.of(
                    "disk_free_limit\\.relative",
                    "[0-4]\\.\\d+",
                    "a number with a point, below 5.0; diskAlarm() raises the alarm"),
            Kind.of(
                    "vm_memory_high_watermark\\.relative",
                    "0\\.[1-9]\\d*",
                    "0.1 to 0.99; memoryAlarm() raises the alarm"),
            Kind.of("vm_memory_high_watermark_paging_ratio", "0\\.\\d+", "a number below 1"),
            Kind.of(
                    "vm_memory_calculation_strategy",
                    "rss|erlang|allocated|legacy",
                    "rss, erlang, allocated or legacy"),
            Kind.of(
                    "log\\.\\w+\\.level",
                    "debug|info|notice|warning|error|critical|alert|emergency|none",
                    "a level such as info"),
            Kind.of("log\\.exchange", "false", "false, because the nodes publish no log"),
            Kind.of("log\\..+", ".+", "a value"),
            Kind.of("loopback_users", "none", "none"),
            Kind.of("definitions\\.import_backend", "local_filesystem", "local_filesystem"),
            Kind.of(
                    "loopback_users\\.[^.]+|hipe_compile|background_gc_enabled|definitions\\.skip_if_unchanged|tcp_listen_options\\.(nodelay|keepalive)",
                    "true|false",
                    "true or false"),
            Kind.of(
                    "num_acceptors\\.(tcp|ssl)|tcp_listen_options\\.(backlog|buffer|recbuf|sndbuf)|background_gc_target_interval|memory_monitor_interval"
                            + "|collect_statistics_interval|delegate_count|default_worker_pool_size|queue_index_embed_msgs_below"
                            + "|mnesia_table_loading_retry_(timeout|limit)|raft\\.(segment_max_entries|wal_max_(size_bytes|entries|batch_size))",
                    "\\d+",
                    "a whole number"));

    private record Kind(String names, Predicate<String> allows, String expected) {
        static Kind of(String names, String values, String expected) {
            return new Kind(names, value -> value.matches(values), expected);
        }
    }

    private PassiveSettings() {}

    private static Optional<Kind> kindOf(String name) {
        return KINDS.stream().filter(kind -> name.matches(kind.names())).findFirst();
    }

    static boolean has(String name) {
        return kindOf(name).isPresent();
    }

    /** @throws IllegalArgumentException if such a setting has a wrong value, or a value that a client would notice */
    static void check(String name, String value) {
        kindOf(name).filter(kind -> !kind.allows().test(value)).ifPresent(kind -> {
            throw new IllegalArgumentException(name + ": \"" + value + "\" (expected: " + kind.expected() + ")");
        });
    }
}
