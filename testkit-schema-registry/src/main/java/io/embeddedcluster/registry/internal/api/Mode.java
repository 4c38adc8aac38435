package io.embeddedcluster.registry.internal.api;

/** Says which writes a subject accepts. */
enum Mode {
    READWRITE,
    READONLY,
    /** As the mode of the whole registry, it also overrides the modes of subjects. */
    READONLY_OVERRIDE,
    /** The client chooses ids and versions, and the registry checks no compatibility. */
    IMPORT
}
