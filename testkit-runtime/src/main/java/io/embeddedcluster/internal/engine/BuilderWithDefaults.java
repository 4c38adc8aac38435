package io.embeddedcluster.internal.engine;

import java.util.Map;

/** The part of a cluster's builder that only the JUnit extension uses. {@link Builders} reaches it, so an IDE offers users none of it. */
public abstract class BuilderWithDefaults {

    Map<String, String> defaultSettings = Map.of();
    long defaultSeed;

    /** {@return the settings of the whole test run, by the names of their system properties} A setting has priority over its system property. */
    protected final Map<String, String> defaultSettings() {
        return defaultSettings;
    }

    /** {@return the seed of the whole test run, for a cluster without its own seed; 0 for a random seed} */
    protected final long defaultSeed() {
        return defaultSeed;
    }

    /** {@return whether a node has a fixed port, so that only one such cluster can run at a time} */
    protected boolean hasFixedPorts() {
        return false;
    }
}
