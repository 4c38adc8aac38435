package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.acl.AclCommands;
import io.embeddedcluster.redis.internal.command.script.FunctionCommands;
import io.embeddedcluster.redis.internal.command.script.Interpreter;
import io.embeddedcluster.redis.internal.command.script.ScriptCommands;
import io.embeddedcluster.redis.internal.command.server.ClusterAdminCommands;
import io.embeddedcluster.redis.internal.command.server.ClusterCommands;
import io.embeddedcluster.redis.internal.command.server.CommandCommands;
import io.embeddedcluster.redis.internal.command.server.ConfigCommands;
import io.embeddedcluster.redis.internal.command.server.MemoryCommands;
import io.embeddedcluster.redis.internal.command.server.ServerCommands;
import io.embeddedcluster.redis.internal.command.session.ClientCommands;
import io.embeddedcluster.redis.internal.command.session.ClientList;
import io.embeddedcluster.redis.internal.command.session.ConnectionCommands;
import io.embeddedcluster.redis.internal.command.session.HelloCommand;
import io.embeddedcluster.redis.internal.command.session.PubSubCommands;
import io.embeddedcluster.redis.internal.command.session.TrackingCommands;
import io.embeddedcluster.redis.internal.persistence.PersistenceCommands;
import io.embeddedcluster.redis.internal.replication.FailoverCommand;
import io.embeddedcluster.redis.internal.replication.ReplicationCommands;
import io.embeddedcluster.redis.internal.slots.ClusterMember;

// Reference redis#single-commands: `COMMAND DOCS`, `DEBUG`, `LATENCY`, `SCRIPT DEBUG`, `SHUTDOWN` | are missing
/**
 * Gives a server its commands. Each command costs a new JVM a class, and each server some time at its start. So the table gets a group when a request
 * first needs it. The groups are small, because the request waits meanwhile, and a client that loses its patience sends the request again.
 */
record CommandGroups(Host host, NodeSetup setup, RedisServer server, CommandTable commands) {

    void addLater() {
        long startMillis = host.clock().wallMillis();
        commands.addLater(
                "client",
                () -> new ClientCommands(server.clients, clientList(), server.users, server.waiters::unblock)
                        .addTo(commands));
        commands.addLater(
                "cluster asking readonly",
                () -> new ClusterCommands(server::clusterMember, setup.settings()).addTo(commands));
        commands.addLater("auth hello ping echo select quit", this::addForConnections);
        commands.addLater(
                "info flush time",
                () -> new ServerCommands(
                                server.databases,
                                new ServerInformation(host, setup.settings(), server, startMillis).sections(),
                                () -> server.copies().snapshots().saveIfConfigured(() -> {}))
                        .addTo(commands));
        commands.addLater("multi exec discard watch unwatch", () -> server.transactions.addTo(commands));
        commands.addLater(
                "pub spub sub psub ssub",
                () -> new PubSubCommands(server.subscriptions, server.cluster().map(this::publisher)).addTo(commands));
        commands.addLater("eval script fcall function", this::addForScripts);
        commands.addLater("client cluster command config wait role repl slaveof", this::addForOperators);
        commands.addLater(
                "acl",
                () -> new AclCommands(
                                server.users,
                                server.clients,
                                server.subscriptions,
                                clientList()::line,
                                host.random("passwords"))
                        .addTo(commands));
        DataCommands.addLater(commands, host, server.databases, server.order, setup.settings());
    }

    private PubSubCommands.Cluster publisher(ClusterMember member) {
        return (channel, message, isSharded) -> server.send(() -> member.publish(channel, message, isSharded));
    }

    private ClientList clientList() {
        return new ClientList(server.subscriptions, server.tracking, server::isBlocked);
    }

    private void addForConnections() {
        new ConnectionCommands(server.databases.size(), server.users, server.subscriptions, server::forgetSession)
                .addTo(commands);
        new HelloCommand(
                        server.users,
                        commands.release(),
                        server.mode(),
                        server.copies().replication()::isReplica)
                .addTo(commands);
    }

    private void addForScripts() {
        ScriptAccess access = new ScriptAccess(server);
        ScriptCommands scripts = new ScriptCommands(new Interpreter(host, setup.settings(), commands, access));
        scripts.addTo(commands);
        FunctionCommands functions = new FunctionCommands(new Interpreter(host, setup.settings(), commands, access));
        functions.addTo(commands);
        server.copies().include(functions::code);
        server.admission.knowReadingScripts(request -> scripts.readsOnly(request) || functions.readsOnly(request));
    }

    private void addForOperators() {
        Settings settings = setup.settings();
        DataCopies copies = server.copies();
        Pause pause = server.pause;
        new ClusterAdminCommands(server::clusterMember).addTo(commands);
        new CommandCommands(commands).addTo(commands);
        new ConfigCommands(
                        settings,
                        server.statistics,
                        () -> new ServerConfig(host, setup).rewrite(copies.replication(), server.users),
                        () -> server.gate().isPresent()
                                && server.clusterMember().table().all().size() > 1)
                .addTo(commands);
        new FailoverCommand(copies.replication(), pause::pauseWrites).addTo(commands);
        MemoryCommands.addTo(commands);
        new MigrateCommand(host, setup.directory(), pause, server.cluster().isPresent(), server::deleteMoved)
                .addTo(commands);
        new PauseCommands(pause, host).addTo(commands);
        new PersistenceCommands(
                        copies.file(), copies.snapshots(), isPaused -> pause.set(Pause.Reason.SNAPSHOT, isPaused))
                .addTo(commands);
        new ReplicationCommands(copies.replication(), settings).addTo(commands);
        new TrackingCommands(server.clients, server.tracking).addTo(commands);
        server.monitors.addTo(commands);
        server.slowLog.addTo(commands);
    }
}
