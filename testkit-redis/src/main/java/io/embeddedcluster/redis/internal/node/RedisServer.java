package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.CommandTable.Entry;
import io.embeddedcluster.redis.internal.command.KeyspaceEvents;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.command.Tracking;
import io.embeddedcluster.redis.internal.command.WatchedKeys;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.command.insight.Monitors;
import io.embeddedcluster.redis.internal.command.insight.SlowLog;
import io.embeddedcluster.redis.internal.command.insight.Statistics;
import io.embeddedcluster.redis.internal.command.session.TransactionCommands;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.Packing;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.node.Waiters.Waiter;
import io.embeddedcluster.redis.internal.recording.QueueRecorder;
import io.embeddedcluster.redis.internal.sentinel.Sentinel;
import io.embeddedcluster.redis.internal.sentinel.SentinelCommands;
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

    /** How often the server deletes expired keys, and does its other periodic work. */
    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    // The other classes of this package use these parts, too.
    final List<Keyspace> databases = new ArrayList<>();
    final Clients clients = new Clients();
    final Users users;
    final Subscriptions subscriptions;
    final Tracking tracking;
    final WatchedKeys watched;
    final TransactionCommands transactions;
    final Waiters waiters = new Waiters();
    final Effects effects;
    final KeyspaceEvents events;
    final Pause pause = new Pause();
    final Leases leases = new Leases();
    final HashOrder order;
    final QueueRecorder queues;
    final Statistics statistics = new Statistics();
    final Monitors monitors = new Monitors();
    final SlowLog slowLog;
    final MemoryLimit memory;
    final HeapGuard heap;
    final ClientLimits limits;
    final Admission admission;
    final Optional<Sentinel> sentinel;

    private final Host host;

    private final Settings.Current mostTrackedKeys;
    private final CommandTable commands = new CommandTable();
    private final DataCopies copies;
    private final Optional<ClusterPart> cluster;

    RedisServer(Host host, NodeSetup setup) {
        this.host = host;
        this.order = new HashOrder(host.random("order"));
        this.queues = new QueueRecorder(setup.recording().queues());
        Settings settings = setup.settings();
        this.mostTrackedKeys = settings.current("tracking-table-max-keys");
        this.users = new Users(host, settings, new ServerConfig(host, setup).load());
        this.slowLog = new SlowLog(settings);
        this.memory = new MemoryLimit(host, setup, databases);
        this.limits = new ClientLimits(host, settings, this);
        this.copies = new DataCopies(host, setup, databases, this::repeat, waiters::refuseAll);
        this.effects = new Effects(copies::add);
        this.heap = new HeapGuard(host, setup, databases, copies, effects);
        this.subscriptions = new Subscriptions(heap.requestedNames);
        this.watched = new WatchedKeys(databases, heap.requestedNames);
        this.transactions = new TransactionCommands(watched, this::runQueued);
        this.tracking = new Tracking(clients, subscriptions, host::execute, heap.requestedNames, heap.trackedKeys);
        for (int i = 0; i < settings.number("databases"); i++) {
            databases.add(new Keyspace(new KeyChanges(this, i)));
        }
        pack(settings.packing());
        settings.onChange(() -> pack(settings.packing()));
        events = new KeyspaceEvents(settings, databases, subscriptions);

        cluster = setup.seat()
                .map(seat -> new ClusterPart(
                        host,
                        setup,
                        seat,
                        new ClusterPart.Server(
                                commands, databases.get(0), subscriptions, copies, this::repeat, pause)));
        sentinel = setup.sentinel()
                .map(seat -> new Sentinel(host, seat, setup.directory(), setup.ledger(), subscriptions));
        sentinel.ifPresent(own -> new SentinelCommands(own).addTo(commands));
        commands.showAs(settings);
        admission = new Admission(this);
        new CommandGroups(host, setup, this, commands).addLater();
    }

    private void pack(Packing packing) {
        databases.forEach(database -> database.setPacking(packing));
    }

    void start() {
        host.whenOver(queues::close);
        host.whenOver(heap::close);
        copies.start();
        cluster.ifPresent(part -> part.member().start());
        host.timers().scheduleLoosely(TICK_INTERVAL, this::tick);
    }

    private void tick() {
        setTime();
        if (!pause.isActive()) {
            databases.forEach(database -> database.deleteExpired(order));
        }
        makeRoom();
        effects.endGroup();
        waiters.serve();
        copies.file().tick();
        copies.snapshots().tick();
        limits.tick();
        heap.countAll();
        statistics.tick(host.clock().millis());
        gate().ifPresent(waiters::redirect);
        cluster.ifPresent(ClusterPart::endLostSubscriptions);
        host.timers().scheduleLoosely(TICK_INTERVAL, this::tick);
    }

    void makeRoom() {
        tracking.limit(mostTrackedKeys.number());
        memory.makeRoom(!pause.isActive() && !copies.replication().isReplica());
    }

    /** Evicts some keys of a master as far as the policy allows it, and returns their number. */
    long evict(Predicate<Bytes> keys) {
        setTime();
        return copies.replication().isReplica() || pause.isActive() ? 0 : memory.evictAll(keys);
    }

    private void setTime() {
        long now = host.clock().wallMillis();
        if (now != databases.getFirst().nowMillis()) {
            databases.forEach(database -> database.setTime(now));
        }
    }

    /** Runs a request of a client, which must use the new name of a renamed command, and nothing of a later release. */
    void executeRenamed(ClientState client, List<Bytes> request, Consumer<Reply> answer) {
        Optional<Reply> hidden = commands.hidden(request).map(refusal -> refusal.reply());
        if (hidden.isPresent()) {
            Reply error = hidden.get();
            statistics.rejected(Optional.empty(), (Reply.Failure) error);
            admission.refused(client, request);
            answer.accept(error);
        } else {
            execute(client, commands.renamed().original(request), answer);
        }
    }

    /**
     * Runs a request.
     *
     * @param answer receives the reply: at once, or later if the command waits for a value
     */
    void execute(ClientState client, List<Bytes> request, Consumer<Reply> answer) {
        serve(
                client,
                request,
                cluster.isEmpty() ? answer : reply -> cluster.get().member().whenSaved(() -> answer.accept(reply)));
    }

    private void serve(ClientState client, List<Bytes> request, Consumer<Reply> answer) {
        boolean isAsking = client.isAsking();
        setTime();
        Optional<Reply> refusal = admission.refusal(client, request);
        if (refusal.isPresent()) {
            statistics.rejected(commands.search(request), (Reply.Failure) refusal.get());
        } else if (pause.isActive() && pause.holds(admission.canReachReplicas(client, request))) {
            client.setAsking(isAsking);
            pause.add(client, () -> serve(client, request, answer));
            return;
        }
        Optional<Reply> early = refusal.isPresent() ? refusal : admission.queue(client, request);
        if (early.isPresent()) {
            tracking.handled(client, request.get(0));
            copies.whenVisible(() -> answer.accept(early.get()));
            return;
        }
        Entry command = commands.find(request);
        if (command.spec().name().equals("ssubscribe")) {
            cluster.ifPresent(ClusterPart::endLostSubscriptions);
        }
        client.note(command.spec().name(), databases.get(0).nowMillis());
        Call call = new Call(request, client, databases.get(client.database()));

        leases.changesBy(host.edge().rules() == null ? "" : client.address());
        Reply reply = run(command, call);
        if (call.rest().isEmpty()) {
            finish(command, call, reply, answer);
            return;
        }
        pause.set(Pause.Reason.SCRIPT, true);
        host.workAside(call.rest().get(), late -> {
            finish(command, call, late, answer);
            host.execute(() -> pause.set(Pause.Reason.SCRIPT, false)); // after the messages of the script
        });
    }

    /** Hands on the effects of a request that has run, and answers it unless it must wait. */
    private void finish(Entry command, Call call, Reply reply, Consumer<Reply> answer) {
        ClientState client = call.client();
        long offset = copies.replication().offset();
        long position = copies.position();
        leases.changesBy("");
        queues.served(client);
        tracking.handled(client, call.argument(0));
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
            copies.file().whenVisible(answer, reply);
        }
    }

    /** Sends a message at once. A long script runs beside the event loop, so its messages wait for its end. */
    void send(Runnable sending) {
        if (pause.isFor(Pause.Reason.SCRIPT)) {
            host.execute(sending);
        } else {
            sending.run();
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

    /** Lets the short-lived keys expire that some clients have changed last, and returns their number. */
    int endLeases(Predicate<String> addresses) {
        setTime();
        if (copies.replication().isReplica()) {
            return 0;
        }
        List<Effect> expiries = leases.ending(databases, addresses);
        repeat(expiries);
        return expiries.size();
    }

    /** Deletes keys that another server has got from a client's {@code MIGRATE}. */
    void deleteMoved(ClientState client, List<Bytes> keys) {
        copies.history().migrated(keys);
        List<Bytes> deletion = new ArrayList<>(List.of(DEL));
        deletion.addAll(keys);
        repeat(List.of(new Effect(client.database(), deletion)));
        client.setWrittenOffset(copies.replication().offset());
    }

    /**
     * Runs one command, and adds its effects to the present group. A transaction and a script run each of their commands with this method, so
     * that the effects of all their commands are one group.
     */
    private Reply run(Entry command, Call call) {
        monitors.show(command.spec(), call, false);
        countHits(command, call);
        long startNanos = host.clock().nanos();
        Reply reply = runCommand(command, call);
        long micros = (host.clock().nanos() - startNanos) / 1_000;
        statistics.ran(command.spec().name(), micros);
        if (reply instanceof Reply.Failure error) {
            statistics.failed(command.spec().name(), error);
        }
        slowLog.ran(command.spec(), call, micros);
        monitors.show(command.spec(), call, true);
        return commands.release().shown(command.spec().name(), reply);
    }

    private void countHits(Entry command, Call call) {
        if (command.spec().isReadOnly()) {
            for (Bytes key : command.spec().keys(call.argumentsFrom(0))) {
                boolean isHit = call.keys().find(key).isPresent();
                statistics.add(isHit ? Statistics.Counter.KEYSPACE_HITS : Statistics.Counter.KEYSPACE_MISSES, 1);
                if (!isHit) {
                    events.publish(call.client().database(), key, "keymiss");
                }
            }
        }
    }

    private Reply runCommand(Entry command, Call call) {
        int database = call.client().database();
        call.keys().setTouching(call.client().isTouching());
        try {
            if (cluster.isPresent()) {
                ClusterPart.require(command.spec().name(), call.argumentsFrom(0));
            }
            if (!call.keys().isObeying()) {
                heap.require(command, call);
            }
            Reply reply = command.command().run(call);
            leaveEffects(database, command, call);
            queues.ran(command, call, reply);
            return call.keys().isObeying() ? reply : heap.limited(command, call, reply);
        } catch (CommandException refusal) {
            return refusal.reply();
        }
    }

    private void leaveEffects(int database, Entry command, Call call) {
        effects.add(database, call);
        events.publish(command.spec().name(), call);
        tracking.ended(command, call);
    }

    private Reply runQueued(ClientState client, List<Bytes> request) {
        return users.refusalInTransaction(client, commands.find(request), request)
                .orElseGet(() -> runInside(client, request));
    }

    /** Runs one request of a transaction, of a script or of a master. It never waits. */
    Reply runInside(ClientState client, List<Bytes> request) {
        try {
            return run(commands.find(request), new Call(request, client, databases.get(client.database())));
        } catch (CommandException unknown) {
            return unknown.reply();
        }
    }

    private void await(Call call, Call.Wait need, Consumer<Reply> answer) {
        int database = call.client().database();
        Entry command = commands.find(call.argumentsFrom(0));
        Waiter waiter = new Waiter(call, need, reply -> {
            // The next request of a served client runs after all waiting clients had their turn.
            Reply sent = reply instanceof Reply.Failure
                    ? gate().flatMap(gate -> gate.refusalOfWoken(call)).orElse(reply)
                    : reply;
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

    /** {@return whether the present command of a client waits for a key, for replicas, or for the end of a pause} */
    boolean isBlocked(ClientState client) {
        return waiters.of(client).isPresent()
                || pause.isWaiting(client)
                || copies.replication().isWaiting(client);
    }

    /** {@return the mode that {@code HELLO} and {@code INFO} name} */
    String mode() {
        return sentinel.isPresent() ? "sentinel" : cluster.isPresent() ? "cluster" : "standalone";
    }

    Optional<ClusterGate> gate() {
        return cluster.map(ClusterPart::gate);
    }

    ClusterMember clusterMember() {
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
                ? Optional.of(new SlotOwner(role().master().orElse(ownAddress), 0))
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

    /** A client has connected. */
    void add(ClientState client) {
        users.begin(client);
        clients.add(client);
    }

    /** Forgets a client whose connection has ended. */
    void forget(ClientState client) {
        waiters.of(client).ifPresent(waiters::remove);
        queues.replied(client, false);
        pause.forget(client);
        limits.forget(client);
        forgetSession(client);
        clients.remove(client);
    }

    void forgetSession(ClientState client) {
        monitors.forget(client);
        watched.forget(client);
        tracking.end(client);
        subscriptions.removeAll(client);
        copies.replication().forget(client);
    }
}
