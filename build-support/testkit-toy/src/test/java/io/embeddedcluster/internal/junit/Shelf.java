package io.embeddedcluster.internal.junit;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtendWith;

/** A system without nodes, for tests of the extension. It keeps books. */
public final class Shelf extends EngineHandle {

    /** Gives a test class or method a shelf. */
    @Retention(RetentionPolicy.RUNTIME)
    @ExtendWith(Extension.class)
    public @interface ShelfCluster {

        long seed() default 1;

        Lifetime lifetime() default Lifetime.CLASS;
    }

    static final class Extension extends SystemExtension {

        Extension() {
            super(new ShelfSystem());
        }
    }

    private static final class ShelfSystem implements ClusterSystem<ShelfCluster, Shelf> {

        @Override
        public Class<ShelfCluster> annotation() {
            return ShelfCluster.class;
        }

        @Override
        public Class<Shelf> handleType() {
            return Shelf.class;
        }

        @Override
        public Lifetime lifetime(ShelfCluster annotation) {
            return annotation.lifetime();
        }

        @Override
        public ClusterSpec<Shelf> spec(ShelfCluster annotation, ClusterDefaults defaults) {
            return new Spec(annotation.seed() != 0 ? annotation.seed() : defaults.seed());
        }
    }

    private record Spec(long seed) implements ClusterSpec<Shelf> {

        @Override
        public Shelf start() {
            return new Shelf(seed);
        }

        @Override
        public void empty(Shelf shelf) {
            shelf.books.clear();
        }
    }

    final List<String> books = new ArrayList<>();
    private final Engine engine;

    private Shelf(long seed) {
        this(new NoNodes(new LiveNodes(LiveNodes.seedFor(seed))));
    }

    private Shelf(Engine engine) {
        super(engine);
        this.engine = engine;
        engine.journal().record("shelf", "built", "");
    }

    @Override
    public String describe() {
        return "shelf: seed=" + seed() + "\n  books=" + books;
    }

    public boolean isClosed() {
        return engine.isClosed();
    }

    private static final class NoNodes extends LiveEngine {

        NoNodes(LiveNodes live) {
            super(live);
        }

        @Override
        public String name() {
            return "shelf";
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(NodeCapability.CHECK);
        }

        @Override
        public List<NodeControl> nodes() {
            return List.of();
        }

        @Override
        public CheckResult check() {
            return new CheckResult(List.of(), "no nodes");
        }
    }
}
