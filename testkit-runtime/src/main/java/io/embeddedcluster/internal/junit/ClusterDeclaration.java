package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.internal.junit.cluster.FaultCleanup;
import io.embeddedcluster.internal.junit.cluster.SharedClusters;
import io.embeddedcluster.internal.junit.cluster.SharedClusters.Loan;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/**
 * The declaration of a cluster, such as an annotation, that applies to one test or class. It is on the method, on the class, or on the
 * nearest enclosing class. JUnit's store keeps the cluster and closes it, unless a {@link ClusterOwner} does so.
 */
public final class ClusterDeclaration<C extends RunningCluster> {

    /** The key for the cluster of one class or method. A context also sees the entries of its parents, so the key contains the owner. */
    private record OwnKey(String owner) {}

    /** The key for a shared cluster that a class and its nested classes use. */
    private record LoanKey(ClusterSpec<?> spec) {}

    /** The key for a cluster that a class uses, but that lives longer than the class. */
    private record UseKey(StoredCluster<?> stored) {}

    /** Wraps the cluster of another owner, so that JUnit does not close it. */
    private record Borrowed(StoredCluster<?> stored) {}

    /** The key for the fact that a class, and not only its tests, has received the cluster of a declaration. */
    private record HeldKey(String declaredBy) {}

    /** Says that each further run of a test template gets a new cluster with this seed. */
    private record NewClusters(long seed) {}

    private final ClusterSystem<?, C> system;
    private final ClusterRequest<C> request;
    private final ExtensionContext declaredBy;
    private final ExtensionContext usedBy;

    private ClusterDeclaration(
            ClusterSystem<?, C> system,
            ClusterRequest<C> request,
            ExtensionContext declaredBy,
            ExtensionContext usedBy) {
        this.system = system;
        this.request = request;
        this.declaredBy = declaredBy;
        this.usedBy = usedBy;
    }

    /** {@return the declaration that applies here, or empty if there is none} */
    public static <C extends RunningCluster> Optional<ClusterDeclaration<C>> find(
            ClusterSystem<?, C> system, ExtensionContext usedBy) {
        Optional<ExtensionContext> context = Optional.of(usedBy);
        while (context.isPresent()) {
            ExtensionContext here = context.get();
            context = here.getParent();
            if (isRunOfClass(here)) {
                continue;
            }
            Optional<ClusterRequest<C>> request = system.requestAt(here, usedBy);
            if (request.isPresent()) {
                return Optional.of(new ClusterDeclaration<>(system, request.get(), here, usedBy));
            }
        }
        return Optional.empty();
    }

    /** {@return the declarations of all clusters of a system that apply here} */
    public static <C extends RunningCluster> List<ClusterDeclaration<C>> findAll(
            ClusterSystem<?, C> system, ExtensionContext usedBy) {
        return system.eachCluster(usedBy).stream()
                .flatMap(own -> find(own, usedBy).stream())
                .toList();
    }

    /**
     * Returns the declaration that applies here.
     *
     * @throws ExtensionConfigurationException if there is none
     */
    static <C extends RunningCluster> ClusterDeclaration<C> require(
            ClusterSystem<?, C> system, ExtensionContext usedBy) {
        return find(system, usedBy)
                .orElseThrow(() -> new ExtensionConfigurationException("there is no cluster for "
                        + usedBy.getDisplayName() + " (expected: " + system.allowedPlaces() + ")"));
    }

    /** {@return whether this is one of several runs of a parameterized class, which all use the cluster of the class} */
    private static boolean isRunOfClass(ExtensionContext context) {
        return context.getTestMethod().isEmpty()
                && context.getTestClass().isPresent()
                && context.getParent().flatMap(ExtensionContext::getTestClass).equals(context.getTestClass());
    }

    /** {@return JUnit's store for the clusters of a system, and for what belongs to them} */
    static Store store(ClusterSystem<?, ?> system, ExtensionContext context) {
        return context.getStore(Namespace.create(ClusterDeclaration.class, system.annotation(), system.clusterName()));
    }

    private Store store(ExtensionContext context) {
        return store(system, context);
    }

    /** {@return a text that distinguishes this cluster from the other clusters of its test} */
    public String label() {
        return system.annotation().getSimpleName() + " " + system.clusterName();
    }

    ClusterSystem<?, C> system() {
        return system;
    }

    /** {@return the owner of the cluster, or empty if it is JUnit's store} */
    public Optional<ClusterOwner> otherOwner() {
        return system.otherOwner(usedBy);
    }

    /** {@return what declares the cluster} */
    public ClusterRequest<C> request() {
        return request;
    }

    /** {@return whether each test method has its own cluster} */
    boolean isPerMethod() {
        return request.lifetime() == Lifetime.METHOD && !isOfMethod();
    }

    /** {@return whether the test method itself declares the cluster, so that it differs from that of its class} */
    boolean isOfMethod() {
        return declaredBy.getTestMethod().isPresent();
    }

    /** {@return whether an object that outlives a test has the cluster, such as a static field} */
    public boolean isHeldBeyondTest() {
        return store(usedBy).get(heldKey()) != null;
    }

    private HeldKey heldKey() {
        return new HeldKey(declaredBy.getUniqueId());
    }

    /**
     * Gives each further run of this test template a new cluster, whatever the lifetime is. Only if not {@link #isHeldBeyondTest}.
     *
     * @param seed the seed of these clusters, unless the declaration has one
     */
    public void giveEachRunANewCluster(long seed) {
        store(usedBy).put(NewClusters.class, new NewClusters(seed));
    }

    /** As {@link #giveEachRunANewCluster(long)}, with the seed of the settings. */
    public void giveEachRunANewCluster() {
        giveEachRunANewCluster(defaults().seed());
    }

    /** JUnit before 5.12 gives a new test instance the cluster of its class. The run must then use this cluster too. */
    private Optional<NewClusters> newClusters() {
        return Optional.ofNullable(store(usedBy).get(NewClusters.class, NewClusters.class))
                .filter(any -> store(usedBy).get(NewInstances.GIVEN_THE_CLASSES) == null);
    }

    /**
     * Validates the declaration without starting anything.
     *
     * @throws ExtensionConfigurationException if a value is not allowed; the message has the place, the value and the allowed values
     */
    void check() {
        request.check(defaults());
    }

    private ClusterDefaults defaults() {
        return Objects.requireNonNull(store(usedBy.getRoot())
                .getOrComputeIfAbsent(
                        ClusterDefaults.class,
                        key -> system.parameters().read(usedBy::getConfigurationParameter),
                        ClusterDefaults.class));
    }

    /**
     * Returns the cluster, and starts it if it does not run yet.
     *
     * @throws ExtensionConfigurationException if there is no cluster at this place, or if the declaration is wrong
     */
    public C cluster() {
        if (usedBy.getTestMethod().isEmpty()) {
            store(usedBy).put(heldKey(), true);
        }
        StoredCluster<C> stored = stored();
        stored.nodes().bringBack();
        return stored.cluster();
    }

    /** Starts the nodes that an earlier test has left down, if the cluster runs already. */
    void bringBackNodes() {
        running().ifPresent(stored -> stored.nodes().bringBack());
    }

    /**
     * Returns the object that removes the faults of tests. Starts the cluster if it does not run yet.
     *
     * @throws ExtensionConfigurationException as for {@link #cluster}
     */
    FaultCleanup faults() {
        return stored().faults();
    }

    private StoredCluster<C> stored() {
        check();
        Optional<ClusterOwner> otherOwner = system.otherOwner(usedBy);
        if (otherOwner.isPresent()) {
            StoredCluster<C> stored = ofSystem(otherOwner.get().cluster(usedBy));
            store(usedBy).put(Borrowed.class, new Borrowed(stored));
            recoverAfterClass(stored);
            return stored;
        }
        Optional<ClusterSpec<C>> shared = shared();
        if (shared.isPresent()) {
            Loan<?> loan = store(outermostClass())
                    .getOrComputeIfAbsent(
                            new LoanKey(shared.get()),
                            key -> sharedClusters()
                                    .lend(shared.get(), ParallelTests.needsClusterAlone(outermostClass())),
                            Loan.class);
            return ofSystem(Objects.requireNonNull(loan).stored());
        }
        // The store locks the entry during the start, and the search for the seed reads the entries of other systems.
        long seed = store(owner()).get(ownKey()) == null ? seedOfNewCluster() : 0;
        StoredCluster<?> own = store(owner())
                .getOrComputeIfAbsent(ownKey(), key -> request.start(defaults().withSeed(seed)), StoredCluster.class);
        return ofSystem(Objects.requireNonNull(own));
    }

    private Optional<ClusterSpec<C>> shared() {
        return newClusters().isPresent() ? Optional.empty() : request.shared(defaults());
    }

    /** A cluster without a seed of its own takes the seed of the other clusters of its world. */
    private long seedOfNewCluster() {
        long own =
                newClusters().map(NewClusters::seed).orElseGet(() -> defaults().seed());
        return own != 0
                ? own
                : TestWorlds.declarations(usedBy).stream()
                        .filter(other -> !other.label().equals(label()))
                        .mapToLong(ClusterDeclaration::knownSeed)
                        .filter(seed -> seed != 0)
                        .findFirst()
                        .orElse(0);
    }

    private long knownSeed() {
        return runningCluster().map(RunningCluster::seed).orElseGet(() -> request.seed(defaults()));
    }

    @SuppressWarnings("unchecked") // as for ofSystem
    private SharedClusters<C> sharedClusters() {
        return Objects.requireNonNull(store(usedBy.getRoot())
                .getOrComputeIfAbsent(SharedClusters.class, key -> new SharedClusters<C>(), SharedClusters.class));
    }

    /** JUnit's store does not keep type arguments. Each system has its own store, so the cluster has the right type. */
    @SuppressWarnings("unchecked")
    private StoredCluster<C> ofSystem(StoredCluster<?> stored) {
        return (StoredCluster<C>) stored;
    }

    private void recoverAfterClass(StoredCluster<C> stored) {
        store(outermostClass()).getOrComputeIfAbsent(new UseKey(stored), key -> {
            stored.nodes().classBegins();
            return new StoredResource(stored.nodes()::classEnds);
        });
    }

    private ExtensionContext outermostClass() {
        return outermostClass(usedBy);
    }

    /** {@return the outermost class around a test or class} */
    public static ExtensionContext outermostClass(ExtensionContext context) {
        ExtensionContext outermost = context;
        while (outermost.getParent().flatMap(ExtensionContext::getTestClass).isPresent()) {
            outermost = outermost.getParent().orElseThrow();
        }
        return outermost;
    }

    /** {@return the cluster if it has been started; this method does not start it} */
    public Optional<C> runningCluster() {
        return running().map(stored -> ofSystem(stored).cluster());
    }

    /** {@return the cluster if a {@link ClusterOwner} has started it, perhaps for another class} */
    Optional<StoredCluster<?>> runningAtOwner() {
        return otherOwner().filter(owner -> owner.runs(usedBy)).map(owner -> stored());
    }

    private Optional<StoredCluster<?>> running() {
        if (system.otherOwner(usedBy).isPresent()) {
            return Optional.ofNullable(store(usedBy).get(Borrowed.class, Borrowed.class))
                    .map(Borrowed::stored);
        }
        Optional<ClusterSpec<C>> shared = shared();
        if (shared.isPresent()) {
            Loan<?> loan = store(outermostClass()).get(new LoanKey(shared.get()), Loan.class);
            return Optional.ofNullable(loan).map(Loan::stored);
        }
        if (isPerMethod() && usedBy.getTestMethod().isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(store(owner()).get(ownKey(), StoredCluster.class));
    }

    private OwnKey ownKey() {
        return new OwnKey(owner().getUniqueId());
    }

    private ExtensionContext owner() {
        if (!isPerMethod() && newClusters().isEmpty()) {
            return declaredBy;
        }
        if (usedBy.getTestMethod().isEmpty()) {
            throw new ExtensionConfigurationException(
                    request
                            + ": with lifetime METHOD, each test method has its own cluster, but the class has none"
                            + " (expected: use it only in tests, @BeforeEach and @AfterEach methods, or choose lifetime CLASS)");
        }
        return usedBy;
    }
}
