package io.embeddedcluster.sql.internal.wire;

/** The rest of a connection is legal, but the link cannot read it. The reader has taken none of these bytes. */
public final class UnreadableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param feature that the connection uses, such as {@code TLS} */
    UnreadableException(String feature) {
        super(feature);
    }
}
