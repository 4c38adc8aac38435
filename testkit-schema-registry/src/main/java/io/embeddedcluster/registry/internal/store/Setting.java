package io.embeddedcluster.registry.internal.store;

/** A setting of one subject, or of the whole registry. The name of a constant is the {@code keytype} of its records. */
public enum Setting {
    /** The level of compatibility, and whether the registry normalizes schemas. */
    CONFIG,
    /** Which writes the registry accepts. */
    MODE;

    /** Stands for the subject of a setting of the whole registry. */
    public static final String GLOBAL = "";
}
