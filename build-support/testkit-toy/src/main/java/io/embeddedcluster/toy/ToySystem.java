package io.embeddedcluster.toy;

import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.SystemExtension;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.world.Lifetime;

/** What the JUnit extension must know of the toy. */
final class ToySystem implements ClusterSystem<ToyCluster, Toy> {

    static final class Extension extends SystemExtension {
        Extension() {
            super(new ToySystem());
        }
    }

    private record Spec(long seed) implements ClusterSpec<Toy> {
        @Override
        public Toy start() {
            return new Toy(seed);
        }
    }

    @Override
    public Class<ToyCluster> annotation() {
        return ToyCluster.class;
    }

    @Override
    public Class<Toy> handleType() {
        return Toy.class;
    }

    @Override
    public Lifetime lifetime(ToyCluster annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<Toy> spec(ToyCluster annotation, ClusterDefaults defaults) {
        return new Spec(annotation.seed() != 0 ? annotation.seed() : defaults.seed());
    }
}
