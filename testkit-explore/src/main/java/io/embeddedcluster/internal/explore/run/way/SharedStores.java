package io.embeddedcluster.internal.explore.run.way;

import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.ForeignStore.Kind;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The foreign stores that the runs without faults have used.
 *
 * @param seen all stores of these runs
 * @param shared the databases, and the servers and files that two runs in a row have used
 */
public record SharedStores(SeenStores seen, List<ForeignStore> shared) {

    static final SharedStores UNKNOWN = new SharedStores(SeenStores.UNKNOWN, List.of());

    private static final int MOST_NAMED = 20;

    /** {@return these stores, and the stores of one more run} */
    SharedStores plus(SeenStores ofRun) {
        return new SharedStores(
                seen.plus(ofRun),
                Stream.concat(
                                shared.stream(),
                                ofRun.all().stream()
                                        .filter(store -> store.kind() == Kind.DATABASE
                                                || seen.all().contains(store)))
                        .distinct()
                        .sorted(Comparator.comparing(ForeignStore::kind).thenComparing(ForeignStore::place))
                        .toList());
    }

    // Reference exploration#one-run-at-a-time: database | a database that [the testkit does not
    // restore](databases.md#data-between-runs), if the test reaches it through a Spring `DataSource` or
    // [`testkit-sql`](../databases.md) | never
    // Reference exploration#one-run-at-a-time: server | a TCP connection to another process. A plain JDBC connection
    // counts as a server too | only if you set `embeddedcluster.explore.workers`, or pass `--parallel` to the
    // [stand-alone program](programs.md#explorations)
    // Reference exploration#one-run-at-a-time: file | a file that the test both reads and writes, or that a JDBC URL
    // names | only if you set `embeddedcluster.explore.workers`, or pass `--parallel` to the [stand-alone
    // program](programs.md#explorations)
    /**
     * Returns why runs must not overlap. Two runs can pass side by side by luck, although each run destroys what the other run has saved.
     *
     * @param isWidthGiven whether the user has asked for overlapping runs, and so says that a server or a file has no data of the test
     */
    Optional<String> againstOverlap(boolean isWidthGiven) {
        if (seen.have(Kind.DATABASE)) {
            return Optional.of("the test uses a database that the testkit has not created");
        } else if (isWidthGiven) {
            return Optional.empty();
        } else if (seen.have(Kind.SERVER)) {
            return Optional.of("the test uses a server in another process, which the runs may share");
        } else if (!shared.isEmpty()) {
            return Optional.of("the runs of the test share a file");
        }
        return Optional.of(
                        "the testkit cannot see all stores of such a run; if the runs share no data, set embeddedcluster.explore.workers")
                .filter(any -> !seen.isWatched());
    }

    /** {@return the sentences that name the stores; empty without a shared store} */
    public Optional<String> warning() {
        List<ForeignStore> named = shared.stream()
                .filter(store -> shared.stream().noneMatch(store::holds))
                .toList();
        String names = named.stream().limit(MOST_NAMED).map(Object::toString).collect(Collectors.joining(", "))
                + (named.size() > MOST_NAMED ? ", and " + (named.size() - MOST_NAMED) + " more" : "");
        return Optional.of("The exploration runs the test many times on these stores, which the testkit has not created"
                        + " and does not restore: " + names + ".")
                .filter(any -> !named.isEmpty());
    }
}
