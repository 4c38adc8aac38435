package io.embeddedcluster.rabbitmq.internal.cluster;

import java.util.Locale;

/** A resource of which a node has too little. */
public enum Alarm {
    MEMORY,
    DISK;

    /** {@return the name of the resource} */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
