package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Authentication;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.CommandTable.Entry;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.KeyspaceEvents;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.Tracking;
import io.embeddedcluster.redis.internal.command.WatchedKeys;
import io.embeddedcluster.redis.internal.command.script.ScriptCommands;
import io.embeddedcluster.redis.internal.command.server.ClusterAdminCommands;
import io.embeddedcluster.redis.internal.command.server.ClusterCommands;
import io.embeddedcluster.redis.internal.command.server.CommandCommands;
import io.embeddedcluster.redis.internal.command.server.ConfigCommands;
import io.embeddedcluster.redis.internal.command.server.DiagnosticCommands;
import io.embeddedcluster.redis.internal.command.server.ServerCommands;
import io.embeddedcluster.redis.internal.command.session.ClientCommands;
import io.embeddedcluster.redis.internal.command.session.ClientList;
import io.embeddedcluster.redis.internal.command.session.ConnectionCommands;
import io.embeddedcluster.redis.internal.command.session.HelloCommand;
import io.embeddedcluster.redis.internal.command.session.PubSubCommands;
import io.embeddedcluster.redis.internal.command.session.TrackingCommands;
import io.embeddedcluster.redis.internal.command.session.TransactionCommands;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.node.Waiters.Waiter;
import io.embeddedcluster.redis.internal.persistence.PersistenceCommands;
import io.embeddedcluster.redis.internal.recording.QueueRecorder;
import io.embeddedcluster.redis.internal.replication.FailoverCommand;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.replication.ReplicationCommands;
import io.embeddedcluster.redis.internal.slots.ClusterMember;
import io.embeddedcluster.redis.internal.slots.SlotOwner;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The databases of one server, and the commands that clients run on them. */
final class RedisServer {

    private static final Bytes DEL = Bytes.of("DEL");

    /** How often the server deletes keys whose time is over. */
    private static final Duration EXPIRY_INTERVAL = Duration.ofMillis(100);

    private final Host host;
    private final CommandTable commands = new CommandTable();
    private final List<Keyspace> databases = new ArrayList<>();
    private final Clients clients = new Clients();
    private final Authentication authentication;
    private final Subscriptions subscriptions = new Subscriptions();
    private final Tracking tracking;
    private final WatchedKeys watched = new WatchedKeys(databases);
    private final Waiters waiters = new Waiters();
    private final Effects effects;
    private final KeyspaceEvents events;
    private final DataCopies copies;
    private final Optional<ClusterPart> cluster;
    private final Admission admission;
    private final Pause pause = new Pause();
    private final Leases leases = new Leases();
    private final HashOrder order;
    private final QueueRecorder queues;

    RedisServer(Host host, NodeSetup setup) {
        this.host = host;
        this.order = new HashOrder(host.random("order"));
        this.queues = new QueueRecorder(setup.recording().queues());
        Settings settings = setup.settings();
        this.copies = new DataCopies(host, setup, databases, this::repeat, this::refuseWaiters);
        this.effects = new Effects(copies::add);
        this.tracking = new Tracking(clients, subscriptions, host::execute);
        for (int i = 0; i < settings.number("databases"); i++) {
            databases.add(new Keyspace(new Changes(i)));
        }
        events = new KeyspaceEvents(settings, databases, subscriptions);
        authentication = new Authentication(settings);
        TransactionCommands transactions = new TransactionCommands(watched, this::runInside);
        cluster = setup.seat()
                .map(seat -> new ClusterPart(
                        host,
                        setup,
                        seat,
                        new ClusterPart.Server(
                                commands, databases.get(0), subscriptions, copies, this::repeat, pause)));
        admission = new Admission(
                commands, authentication, subscriptions, transactions, copies, cluster.map(ClusterPart::gate));
        addCommands(setup, transactions);
    }

    /**
     * Each command costs a new JVM a class, and each server some time at its start. So the table gets a group when a request first needs it. The
     * groups are small, because the request waits meanwhile, and a client that loses its patience sends the request again.
     */
    private void addCommands(NodeSetup setup, TransactionCommands transactions) {
        long startMillis = host.clock().wallMillis();
        commands.addLater("client", this::addClientCommands);
        commands.addLater("cluster asking readonly", () -> new ClusterCommands(this::clusterMember).addTo(commands));
        commands.addLater(
                "auth hello ping echo select quit info flush dbsize time",
                () -> addConnectionCommands(setup.settings(), startMillis));
        commands.addLater("multi exec discard watch unwatch", () -> transactions.addTo(commands));
        commands.addLater(
                "pub spub sub psub ssub",
                () -> new PubSubCommands(
                                subscriptions, cluster.<PubSubCommands.Cluster>map(part -> part.member()::publish))
                        .addTo(commands));
        commands.addLater("eval script", () -> addScriptCommands(setup.settings()));
        commands.addLater("client cluster command config wait role repl", () -> addServerCommands(setup));
        DataCommands.addLater(commands, host, databases, order, cluster.isPresent());
    }

    private void addClientCommands() {
        ClientList list = new ClientList(subscriptions, tracking, this::isBlocked);
        new ClientCommands(clients, list, this::unblock).addTo(commands);
    }

    private void addConnectionCommands(Settings settings, long startMillis) {
        new ConnectionCommands(databases.size(), authentication, subscriptions, this::forgetSession).addTo(commands);
        new HelloCommand(authentication, cluster.isPresent(), copies.replication()::isReplica).addTo(commands);
        Information information =
                ServerInformation.of(host, settings, startMillis, clients, this::isBlocked, databases, copies);
        new ServerCommands(databases, information).addTo(commands);
    }

    private void addScriptCommands(Settings settings) {
        ScriptAccess access = new ScriptAccess(copies, cluster.map(ClusterPart::gate), this::runInside);
        ScriptCommands scripts = new ScriptCommands(settings, commands, access, host.clock()::wallMillis);
        scripts.addTo(commands);
        host.whenOver(scripts::close);
    }

    private void addServerCommands(NodeSetup setup) {
        Settings settings = setup.settings();
        new ClusterAdminCommands(this::clusterMember).addTo(commands);
        new CommandCommands(commands).addTo(commands);
        new ConfigCommands(settings).addTo(commands);
        DiagnosticCommands.addTo(commands);
        new FailoverCommand(copies.replication(), pause::pauseWrites).addTo(commands);
        new MigrateCommand(host, setup.directory(), pause, cluster.isPresent(), this::deleteMoved).addTo(commands);
        new PauseCommands(pause, host).addTo(commands);
        new PersistenceCommands(copies.file()).addTo(commands);
        new ReplicationCommands(copies.replication(), settings).addTo(commands);
        new TrackingCommands(clients, tracking).addTo(commands);
    }

    void start() {
        host.whenOver(queues::close);
        copies.start();
        cluster.ifPresent(part -> part.member().start());
        host.timers().scheduleLoosely(EXPIRY_INTERVAL, this::deleteExpired);
    }

    private void deleteExpired() {
        setTime();
        if (!pause.isActive()) {
            databases.forEach(database -> database.deleteExpired(order));
        }
        effects.endGroup();
        waiters.serve();
        copies.file().tick();
        cluster.map(ClusterPart::gate).ifPresent(this::redirectWaiters);
        cluster.ifPresent(ClusterPart::endLostSubscriptions);
        host.timers().scheduleLoosely(EXPIRY_INTERVAL, this::deleteExpired);
    }

    private void setTime() {
        long now = host.clock().wallMillis();
        for (Keyspace database : databases) {
            database.setTime(now);
        }
    }

    /**
     * Runs a request.
     *
     * @param answer receives the reply: at once, or later if the command waits for a value
     */
    void execute(ClientState client, List<Bytes> request, Consumer<Reply> answer) {
        cluster.ifPresentOrElse(
                part -> serve(client, request, reply -> part.member().whenSaved(() -> answer.accept(reply))),
                () -> serve(client, request, answer));
    }

    private void serve(ClientState client, List<Bytes> request, Consumer<Reply> answer) {
        boolean isAsking = client.isAsking();
        Optional<Reply> refusal = admission.refusal(client, request);
        if (refusal.isEmpty() && pause.holds(admission.canReachReplicas(client, request))) {
            client.setAsking(isAsking);
            pause.add(client, () -> serve(client, request, answer));
            return;
        }
        Optional<Reply> early = refusal.or(() -> admission.queue(client, request));
        if (early.isPresent()) {
            tracking.handled(client, request.get(0));
            copies.whenVisible(() -> answer.accept(early.get()));
            return;
        }
        setTime();
        Entry command = commands.find(request);
        if (command.spec().name().equals("ssubscribe")) {
            cluster.ifPresent(ClusterPart::endLostSubscriptions);
        }
        client.note(command.spec().name(), databases.get(0).nowMillis());
        Call call = new Call(request, client, databases.get(client.database()));
        long offset = copies.replication().offset();
        long position = copies.position();
        leases.changesBy(host.edge().rules() == null ? "" : client.address());
        Reply reply = run(call, request);
        leases.changesBy("");
        queues.served(client);
        tracking.handled(client, request.get(0));
        effects.endGroup().ifPresent(write -> copies.note(write, command, call));
        if (copies.replication().offset() != offset) {
            client.setWrittenOffset(copies.replication().offset());
        }
        if (copies.position() != position) {
            client.setWrittenPosition(copies.position());
        }
        waiters.serve();
        if (call.waiting().isPresent()) {
            await(call, call.waiting().get(), answer);
        } else if (call.later().isPresent()) {
            call.later().get().accept(late -> copies.whenVisible(() -> answer.accept(late)));
        } else {
            copies.whenVisible(() -> answer.accept(reply));
        }
    }

    /** A fault has answered a request with an error. */
    void refused(ClientState client, List<Bytes> request) {
        admission.refused(client, request);
    }

    /**
     * A request has ended.
     *
     * @param isAcknowledged whether the reply leaves the server now, and is no error
     */
    void replied(ClientState client, boolean isAcknowledged) {
        queues.replied(client, isAcknowledged);
        client.takeWrite().filter(write -> isAcknowledged).ifPresent(copies.history()::acknowledged);
    }

    /** Repeats changes of a master, or of the last run. */
    private void repeat(List<Effect> group) {
        setTime();
        databases.forEach(database -> database.setObeying(true));
        for (Effect effect : group) {
            ClientState source = new ClientState(0, "");
            source.selectDatabase(effect.database());
            if (runInside(source, effect.command()) instanceof Reply.Failure failure) {
                host.journal().record("effect-refused", effect.command() + ": " + failure.text());
            }
        }
        databases.forEach(database -> database.setObeying(false));
        queues.skip();
        effects.endGroup();
        waiters.serve();
    }

    /** Lets the short-lived keys expire that some clients have changed last. */
    void endLeases(Predicate<String> addresses) {
        setTime();
        if (!copies.replication().isReplica()) {
            repeat(leases.ending(databases, addresses));
        }
    }

    /** Deletes keys that another server has got from a client's {@code MIGRATE}. */
    private void deleteMoved(ClientState client, List<Bytes> keys) {
        copies.history().migrated(keys);
        List<Bytes> deletion = new ArrayList<>(List.of(DEL));
        deletion.addAll(keys);
        repeat(List.of(new Effect(client.database(), deletion)));
        client.setWrittenOffset(copies.replication().offset());
    }

    private void refuseWaiters() {
        waiters.all().forEach(waiter -> {
            waiters.remove(waiter);
            waiter.call().client().end();
            waiter.whenServed().accept(Replication.ROLE_CHANGED);
        });
    }

    /** Ends the wait of clients whose keys now belong to another node. */
    private void redirectWaiters(ClusterGate gate) {
        waiters.all()
                .forEach(waiter -> gate.refusalOfWaiting(waiter).ifPresent(error -> {
                    waiters.remove(waiter);
                    waiter.whenServed().accept(Reply.error(error));
                }));
    }

    /**
     * Runs one command, and adds its effects to the present group. A transaction and a script run each of their commands with this method, so
     * that the effects of all their commands are one group.
     */
    private Reply run(Call call, List<Bytes> request) {
        int database = call.client().database();
        call.keys().setTouching(call.client().isTouching());
        try {
            Entry command = commands.find(request);
            if (cluster.isPresent()) {
                ClusterPart.require(command.spec().name(), request);
            }
            Reply reply = command.command().run(call);
            leaveEffects(database, command, call);
            queues.ran(command, call, reply);
            return reply;
        } catch (CommandException refusal) {
            return refusal.reply();
        }
    }

    private void leaveEffects(int database, Entry command, Call call) {
        effects.add(database, call);
        events.publish(command.spec().name(), call);
        tracking.ended(command, call);
    }

    /** Runs one request of a transaction. It never waits. */
    Reply runInside(ClientState client, List<Bytes> request) {
        return run(new Call(request, client, databases.get(client.database())), request);
    }

    private void await(Call call, Call.Wait need, Consumer<Reply> answer) {
        int database = call.client().database();
        Entry command = commands.find(call.argumentsFrom(0));
        Waiter waiter = new Waiter(call, need, reply -> {
            // The next request of a served client runs after all waiting clients had their turn.
            Reply sent = reply instanceof Reply.Failure ? redirection(call).orElse(reply) : reply;
            host.execute(() -> copies.whenVisible(() -> answer.accept(sent)));
            if (!(reply instanceof Reply.Failure)) {
                leaveEffects(database, command, call);
                queues.woke(command, call, reply);
                queues.served(call.client());
            }
            effects.endGroup().ifPresent(write -> copies.note(write, command, call));
        });
        waiters.add(waiter);
        if (!need.time().isZero()) {
            host.timers().schedule(need.time(), () -> {
                if (waiters.remove(waiter)) {
                    copies.whenVisible(() -> answer.accept(need.atTimeout()));
                }
            });
        }
    }

    /** A stream that has moved is not missing. Redis runs a woken command again, so its client gets a redirection. */
    private Optional<Reply> redirection(Call call) {
        return cluster.flatMap(part -> part.gate().refusal(call.client(), call.argumentsFrom(0)))
                .map(Reply::error);
    }

    /** {@return whether the present command of a client waits for a key, for replicas, or for the end of a pause} */
    boolean isBlocked(ClientState client) {
        return waiters.of(client).isPresent()
                || pause.isWaiting(client)
                || copies.replication().isWaiting(client);
    }

    private ClusterMember clusterMember() {
        return cluster.map(ClusterPart::member)
                .orElseThrow(() -> new CommandException("ERR This instance has cluster support disabled"));
    }

    /** {@return whether clients find all data: the server has the data of its master, and the cluster serves all slots} */
    boolean isReady() {
        return !copies.replication().isStale()
                && copies.replication().areReplicasOnline()
                && cluster.map(ClusterPart::member).stream().allMatch(ClusterMember::isReady);
    }

    ServerRole role() {
        return ServerRole.of(copies, cluster());
    }

    Optional<SlotOwner> ownerOf(int slot, String ownAddress) {
        return cluster.isEmpty()
                ? Optional.of(new SlotOwner(copies.replication().masterAddress().orElse(ownAddress), 0))
                : clusterMember().ownerOf(slot);
    }

    CommandTable commands() {
        return commands;
    }

    DataCopies copies() {
        return copies;
    }

    Optional<ClusterMember> cluster() {
        return cluster.map(ClusterPart::member);
    }

    Inspection inspection() {
        return new Inspection(host.name(), databases, copies, cluster());
    }

    /** {@return the keys of a request, for rules that select requests by them} */
    List<RequestSubject> subjects(List<Bytes> request) {
        return commands.searchComplete(request).stream()
                .flatMap(entry -> entry.keys().apply(request).stream())
                .map(key -> new RequestSubject("key", key.text()))
                .toList();
    }

    /** Ends the wait of a client. */
    private boolean unblock(ClientState client, Optional<Reply> reply) {
        Optional<Waiter> waiting = waiters.of(client);
        waiting.ifPresent(waiter -> {
            waiters.remove(waiter);
            waiter.whenServed().accept(reply.orElse(waiter.need().atTimeout()));
        });
        return waiting.isPresent();
    }

    /** A client has connected. */
    void add(ClientState client) {
        authentication.begin(client);
        clients.add(client);
    }

    /** {@return whether the client must still give the password} */
    boolean needsPassword(ClientState client) {
        return authentication.isMissing(client);
    }

    /** Forgets a client whose connection has ended. */
    void forget(ClientState client) {
        waiters.of(client).ifPresent(waiters::remove);
        queues.replied(client, false);
        pause.forget(client);
        forgetSession(client);
        clients.remove(client);
    }

    private void forgetSession(ClientState client) {
        watched.forget(client);
        tracking.end(client);
        subscriptions.removeAll(client);
        copies.replication().forget(client);
    }

    /** Tells the waiting clients of one database that a key has changed. */
    private final class Changes implements KeyspaceListener {

        private final int database;

        Changes(int database) {
            this.database = database;
        }

        @Override
        public void changed(Bytes key) {
            leases.changed(database, key);
            effects.changed(key);
            events.changed(database, key);
            tracking.changed(key);
            watched.changed(database, key);
            waiters.changed(database, key);
        }

        @Override
        public void wake(Bytes key) {
            waiters.changed(database, key);
        }

        @Override
        public void expired(Bytes key) {
            effects.expired(database, key);
            events.expired(database, key);
            queues.expired(database, key);
            tracking.expired(key);
            watched.changed(database, key);
            waiters.changed(database, key);
        }
    }
}
