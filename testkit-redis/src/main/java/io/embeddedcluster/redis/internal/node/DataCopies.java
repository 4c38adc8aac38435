package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.effect.EffectReader;
import io.embeddedcluster.redis.internal.effect.Snapshot;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.Branch;
import io.embeddedcluster.redis.internal.history.DataHistory;
import io.embeddedcluster.redis.internal.history.WrittenKeys;
import io.embeddedcluster.redis.internal.persistence.AppendOnlyFile;
import io.embeddedcluster.redis.internal.persistence.SnapshotFile;
import io.embeddedcluster.redis.internal.replication.ReplicatedData;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Copies the data of a server to its disk and to its replicas, and gets it back from there. */
final class DataCopies implements ReplicatedData {

    private static final Set<String> FOR_ALL_KEYS = Set.of("flushall", "flushdb", "swapdb");

    private final Host host;
    private final NodeSetup setup;
    private final List<Keyspace> databases;
    private final Consumer<List<Effect>> server;
    private final Runnable whenReplica;
    private final DataHistory history;
    private final AppendOnlyFile file;
    private final SnapshotFile snapshots;
    private Supplier<List<Bytes>> libraries = List::of;
    private final Replication replication;
    private final Loading loading;
    private boolean isRepeating;

    /**
     * Makes the copies of one run.
     *
     * @param server repeats changes
     * @param whenReplica runs when the server becomes a replica
     */
    DataCopies(
            Host host, NodeSetup setup, List<Keyspace> databases, Consumer<List<Effect>> server, Runnable whenReplica) {
        this.host = host;
        this.setup = setup;
        this.databases = databases;
        this.server = server;
        this.whenReplica = whenReplica;
        this.history = new DataHistory(setup.ledger(), host.name(), host.clock());
        this.file = new AppendOnlyFile(host, setup.settings(), this::snapshot, setup.exit());
        this.snapshots = new SnapshotFile(
                host,
                setup.settings(),
                this::snapshot,
                () -> databases.stream().mapToLong(Keyspace::size).sum());
        this.loading = new Loading(host.clock(), setup.settings());
        this.replication = new Replication(host, setup.settings(), setup.directory(), this);
    }

    /** {@return the place of the present data in the history of the cluster} */
    @Override
    public DataHistory history() {
        return history;
    }

    /** {@return whether clients cannot change the data of a replica} */
    boolean isExactCopy() {
        return setup.settings().isOn("replica-read-only");
    }

    AppendOnlyFile file() {
        return file;
    }

    SnapshotFile snapshots() {
        return snapshots;
    }

    /** Adds the code of the server's functions to its data. */
    void include(Supplier<List<Bytes>> code) {
        libraries = code;
    }

    Replication replication() {
        return replication;
    }

    /** Loads the data of the last run, and begins to follow a master if the configuration names one. */
    void start() {
        file.start(this::load, replication::confirmed);
        Optional<DiskFile> saved =
                snapshots.open().filter(_ -> !setup.settings().isOn("appendonly"));
        saved.flatMap(dump -> loadAll(reader -> reader.read(dump, this::load))).ifPresent(damage -> {
            throw setup.exit().apply("the snapshot is damaged: " + damage);
        });
        snapshots.loaded();
        loading.begin();
        history.begin(
                file.hasLoaded() || saved.isPresent() ? Branch.Reason.RESTART : Branch.Reason.START,
                replication.id(),
                replication.offset());
        replication.start();
    }

    /** Loads a snapshot, and returns its damage. */
    private Optional<String> loadAll(Source snapshot) {
        EffectReader reader = new EffectReader(0);
        try {
            snapshot.readWith(reader);
            return reader.isAtEnd() ? Optional.empty() : Optional.of("its end is missing");
        } catch (RequestException damage) {
            return Optional.of(String.valueOf(damage.getMessage()));
        }
    }

    private void load(List<Effect> group) {
        if (!DataHistory.isMark(group)) {
            loading.count(group);
        }
        repeat(group);
    }

    boolean refusesStaleData() {
        return replication.isStale() && !setup.settings().isOn("replica-serve-stale-data");
    }

    /** {@return whether the server answers {@code LOADING}} */
    boolean isLoading() {
        return loading.isActive();
    }

    /** Repeats a change that another server, or the last run of this one, has made. */
    private void repeat(List<Effect> group) {
        if (!history.take(group)) {
            history.advance();
            isRepeating = true;
            server.accept(group);
            isRepeating = false;
        }
    }

    /** Stores the effects of one command, transaction or script. */
    void add(List<Effect> group) {
        if (!isRepeating && !replication.isReplica()) {
            history.advance();
        }
        List<Effect> mark = history.markOfGap(group.get(0).database());
        if (!mark.isEmpty()) {
            file.add(mark);
        }
        file.add(group);
        replication.add(group);
    }

    /**
     * Remembers a write of a client until the client gets the reply. Redis does not promise to keep what clients write on a replica.
     *
     * @param changed the keys that the write has just changed
     */
    void note(List<Bytes> changed, CommandTable.Entry command, Call call) {
        if (replication.isReplica()) {
            return;
        }
        if (changed.isEmpty()) {
            snapshots.changed(); // a function, or a group of a stream
        }
        boolean isForAllKeys = FOR_ALL_KEYS.contains(command.spec().name());
        List<Bytes> named = command.keys().apply(call.argumentsFrom(0));
        List<Bytes> keys = isForAllKeys ? List.of() : changed.isEmpty() ? named : changed;
        Bytes first = !named.isEmpty() ? named.get(0) : keys.isEmpty() ? Bytes.EMPTY : keys.get(0);
        call.client()
                .setWrite(new AcknowledgedWrite(
                        history.position(),
                        command.spec().name(),
                        new WrittenKeys(first, keys, call.keys().missing(keys)),
                        call.client().database(),
                        replication.offset(),
                        host.clock().millis(),
                        file.keepsAcknowledgedWrites()));
    }

    /**
     * Checks whether the server can run a command at present.
     *
     * @param isWrite whether the command, or the transaction that it ends, can change data
     * @throws CommandException if not
     */
    void require(CommandSpec command, boolean isWrite) {
        if (isWrite) {
            requireWritable();
        } else if (command.name().equals("ping")) {
            file.requireWritable();
            snapshots.requireWritable();
        }
        if (refusesStaleData() && !command.flags().contains("stale")) {
            throw CommandException.masterDown();
        }
        if (isLoading() && !command.flags().contains("loading")) {
            throw new CommandException("LOADING Redis is loading the dataset in memory");
        }
    }

    /**
     * Checks whether the server accepts writes at present.
     *
     * @throws CommandException if not
     */
    void requireWritable() {
        file.requireWritable();
        snapshots.requireWritable();
        if (!replication.hasEnoughReplicas()) {
            throw new CommandException("NOREPLICAS Not enough good replicas to write.");
        }
        if (replication.isReplica() && setup.settings().isOn("replica-read-only")) {
            throw new CommandException("READONLY You can't write against a read only replica.");
        }
    }

    @Override
    public void snapshot(Consumer<ByteBuffer> receiver) {
        Snapshot.write(databases, libraries.get(), history.mark(), receiver);
    }

    @Override
    public void replace(Queue<ByteBuffer> snapshot) {
        file.replaceAll(() -> {
            databases.forEach(Keyspace::clear);
            if (!libraries.get().isEmpty()) {
                server.accept(List.of(new Effect(0, Call.command("FUNCTION", "FLUSH"))));
            }
            loadAll(reader -> {
                        while (!snapshot.isEmpty()) {
                            reader.read(snapshot.remove(), this::load);
                        }
                    })
                    .ifPresent(damage -> host.journal().record("snapshot-damaged", damage));
        });
        snapshots.saveIfConfigured(() -> {});
        loading.begin();
    }

    @Override
    public void apply(List<Effect> group) {
        repeat(group);
    }

    @Override
    public void whenVisible(Runnable action) {
        file.whenVisible(action);
    }

    @Override
    public long position() {
        return file.position();
    }

    @Override
    public boolean isDurable(long position) {
        return file.isDurable(position);
    }

    @Override
    public void syncForWaiter(Runnable synced) {
        file.syncForWaiter(synced);
    }

    @Override
    public void roleChanged(boolean isReplica) {
        databases.forEach(database -> database.setReplica(isReplica));
        if (isReplica) {
            whenReplica.run();
        }
    }

    /** The bytes of a snapshot. */
    private interface Source {
        void readWith(EffectReader reader) throws RequestException;
    }
}
