package io.embeddedcluster.internal.engine;

import java.util.Map;

/** Gives the JUnit extension the part of a cluster's builder that users do not see. */
public final class Builders {

    private Builders() {}

    /** Sets the {@linkplain BuilderWithDefaults#defaultSettings() settings of the whole test run}, and returns the builder. */
    public static <B extends BuilderWithDefaults> B withDefaultSettings(B builder, Map<String, String> settings) {
        ((BuilderWithDefaults) builder).defaultSettings = Map.copyOf(settings);
        return builder;
    }

    /** Sets the {@linkplain BuilderWithDefaults#defaultSeed() seed of the whole test run}. */
    public static void setDefaultSeed(BuilderWithDefaults builder, long seed) {
        builder.defaultSeed = seed;
    }

    /** As {@link BuilderWithDefaults#hasFixedPorts}. */
    public static boolean hasFixedPorts(BuilderWithDefaults builder) {
        return builder.hasFixedPorts();
    }
}
