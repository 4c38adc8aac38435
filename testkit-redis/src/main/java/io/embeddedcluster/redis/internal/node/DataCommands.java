package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.BitCommands;
import io.embeddedcluster.redis.internal.command.BitFieldCommands;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.CounterCommands;
import io.embeddedcluster.redis.internal.command.DumpCommands;
import io.embeddedcluster.redis.internal.command.ExpiryCommands;
import io.embeddedcluster.redis.internal.command.GeoCommands;
import io.embeddedcluster.redis.internal.command.GeoRadiusCommands;
import io.embeddedcluster.redis.internal.command.HashCommands;
import io.embeddedcluster.redis.internal.command.HyperLogLogCommands;
import io.embeddedcluster.redis.internal.command.KeyCommands;
import io.embeddedcluster.redis.internal.command.ListCommands;
import io.embeddedcluster.redis.internal.command.ListPopCommands;
import io.embeddedcluster.redis.internal.command.ObjectCommands;
import io.embeddedcluster.redis.internal.command.SetAlgebraCommands;
import io.embeddedcluster.redis.internal.command.SetCommands;
import io.embeddedcluster.redis.internal.command.SortCommands;
import io.embeddedcluster.redis.internal.command.SortedSetCombineCommands;
import io.embeddedcluster.redis.internal.command.SortedSetCommands;
import io.embeddedcluster.redis.internal.command.SortedSetPopCommands;
import io.embeddedcluster.redis.internal.command.SubstringCommands;
import io.embeddedcluster.redis.internal.command.stream.StreamCommands;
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
