package io.embeddedcluster.internal.judge.check;

/**
 * A znode on one quorum node.
 *
 * @param session the session of an ephemeral znode, or 0
 * @param description all data and metadata of the znode; if two descriptions are equal, the znodes are equal
 */
public record ZnodeState(long session, String description) {

    @Override
    public String toString() {
        return description;
    }
}
