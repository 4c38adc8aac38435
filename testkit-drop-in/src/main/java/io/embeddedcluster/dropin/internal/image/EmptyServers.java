package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.command.Invocation;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A container without a server. Its ports close each connection, and its files and commands have no effect. */
record EmptyServers(String description, List<String> log) implements Servers {
    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.empty();
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of();
    }

    @Override
    public void receive(String path, String text) {}

    @Override
    public Output execute(List<String> command, Invocation.Inside inside) {
        return Output.NONE;
    }
}
