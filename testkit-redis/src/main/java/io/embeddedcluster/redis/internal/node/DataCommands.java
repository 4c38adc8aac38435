package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.collection.HashCommands;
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
import io.embeddedcluster.redis.internal.command.string.SubstringCommands;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import java.util.List;

/** All commands that work on keys and values. */
final class DataCommands {

    private DataCommands() {}

    /** Adds the commands for keys of any type. */
    static void addForKeys(CommandTable commands, Host host, List<Keyspace> databases, HashOrder order) {
        ExpiryCommands.addTo(commands);
        new KeyCommands(databases, host.random("keys"), order).addTo(commands);
    }

    /** Adds the commands for values, except the plain commands for strings. */
    static void addForValues(CommandTable commands, Host host, HashOrder order, boolean isCluster) {
        BitCommands.addTo(commands);
        BitFieldCommands.addTo(commands);
        CounterCommands.addTo(commands);
        new DumpCommands(commands).addTo(commands);
        GeoCommands.addTo(commands);
        GeoRadiusCommands.addTo(commands);
        new HashCommands(host.random("hashes"), order).addTo(commands);
        HyperLogLogCommands.addTo(commands);
        ListCommands.addTo(commands);
        ListPopCommands.addTo(commands);
        ObjectCommands.addTo(commands);
        new SetAlgebraCommands(order).addTo(commands);
        new SetCommands(host.random("sets"), order).addTo(commands);
        new SortCommands(isCluster).addTo(commands);
        SortedSetCombineCommands.addTo(commands);
        new SortedSetCommands(host.random("sorted-sets"), order).addTo(commands);
        SortedSetPopCommands.addTo(commands);
        StreamCommands.addTo(commands);
        SubstringCommands.addTo(commands);
    }
}
