package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.collection.HashCommands;
import io.embeddedcluster.redis.internal.command.collection.HashExpiryCommands;
import io.embeddedcluster.redis.internal.command.collection.ListCommands;
import io.embeddedcluster.redis.internal.command.collection.ListPopCommands;
import io.embeddedcluster.redis.internal.command.collection.SetAlgebraCommands;
import io.embeddedcluster.redis.internal.command.collection.SetCommands;
import io.embeddedcluster.redis.internal.command.key.DumpCommands;
import io.embeddedcluster.redis.internal.command.key.ExpiryCommands;
import io.embeddedcluster.redis.internal.command.key.KeyCommands;
import io.embeddedcluster.redis.internal.command.key.ObjectCommands;
import io.embeddedcluster.redis.internal.command.key.SortCommands;
import io.embeddedcluster.redis.internal.command.sortedset.GeoCommands;
import io.embeddedcluster.redis.internal.command.sortedset.GeoRadiusCommands;
import io.embeddedcluster.redis.internal.command.sortedset.SortedSetCombineCommands;
import io.embeddedcluster.redis.internal.command.sortedset.SortedSetCommands;
import io.embeddedcluster.redis.internal.command.sortedset.SortedSetPopCommands;
import io.embeddedcluster.redis.internal.command.stream.StreamCommands;
import io.embeddedcluster.redis.internal.command.string.BitCommands;
import io.embeddedcluster.redis.internal.command.string.BitFieldCommands;
import io.embeddedcluster.redis.internal.command.string.CounterCommands;
import io.embeddedcluster.redis.internal.command.string.HyperLogLogCommands;
import io.embeddedcluster.redis.internal.command.string.StringCommands;
import io.embeddedcluster.redis.internal.command.string.SubstringCommands;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import java.util.List;

/** All commands that work on keys and values. */
final class DataCommands {

    private DataCommands() {}

    /** Lets the table add the commands of each type when it needs them. */
    static void addLater(
            CommandTable commands, Host host, List<Keyspace> databases, HashOrder order, Settings settings) {
        commands.addLater("get set mget mset", () -> StringCommands.addTo(commands));
        commands.addLater("expire pexpire ttl pttl persist", () -> ExpiryCommands.addTo(commands));
        commands.addLater(
                "del unlink exists keys scan type rename",
                () -> new KeyCommands(databases, host.random("keys"), order).addTo(commands));
        commands.addLater("incr decr", () -> CounterCommands.addTo(commands));
        commands.addLater("h", () -> new HashCommands(host.random("hashes"), order).addTo(commands));
        commands.addLater("hexpire hp httl", () -> HashExpiryCommands.addTo(commands));
        commands.addLater("l r bl br", () -> {
            ListCommands.addTo(commands);
            ListPopCommands.addTo(commands);
        });
        commands.addLater("s", () -> {
            new SetAlgebraCommands(order).addTo(commands);
            new SetCommands(host.random("sets"), order).addTo(commands);
        });
        commands.addLater("z bz", () -> {
            SortedSetCombineCommands.addTo(commands);
            new SortedSetCommands(host.random("sorted-sets"), order).addTo(commands);
            SortedSetPopCommands.addTo(commands);
        });
        commands.addLater("x", () -> StreamCommands.addTo(commands));
        commands.addLater("append strlen getrange setrange", () -> SubstringCommands.addTo(commands));
        commands.addLater("bit getbit setbit", () -> {
            BitCommands.addTo(commands);
            BitFieldCommands.addTo(commands);
        });
        commands.addLater("geo", () -> {
            GeoCommands.addTo(commands);
            GeoRadiusCommands.addTo(commands);
        });
        commands.addLater("pf", () -> HyperLogLogCommands.addTo(commands));
        commands.addLater("dump restore object sort", () -> {
            new DumpCommands(commands).addTo(commands);
            ObjectCommands.addTo(commands, settings);
            new SortCommands(settings.isOn("cluster-enabled")).addTo(commands);
        });
    }
}
