package io.embeddedcluster.internal.kafka.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The image from which a broker describes the cluster to clients. It is the newest image, unless a {@link Lag} keeps an older one. The
 * replicas and coordinators of the broker always use the newest image.
 *
 * <p>Threading: the broker's event loop.
 */
public final class ShownMetadata {

    private final Supplier<MetadataImage> newest;
    private final List<Lag> lags = new ArrayList<>();

    /** Shows older metadata for some time. */
    public interface Lag {

        /** {@return whether the broker can forget this lag} */
        boolean isOver();

        /** {@return the image that a client sees in place of a newer image} */
        MetadataImage show(String clientId, MetadataImage newer);
    }

    /** Begins without a lag. */
    public ShownMetadata(Supplier<MetadataImage> newest) {
        this.newest = newest;
    }

    /** Adds a lag. An earlier lag has the last word, because its image is older. */
    public void add(Lag lag) {
        lags.addFirst(lag);
    }

    /** {@return the image for one response to a client} */
    public MetadataImage to(String clientId) {
        lags.removeIf(Lag::isOver);
        MetadataImage image = newest.get();
        for (Lag lag : lags) {
            image = lag.show(clientId, image);
        }
        return image;
    }
}
