package io.embeddedcluster.internal.judge.check;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The data of a quorum node, on which the ensemble has agreed.
 *
 * @param sessions the ids of the open sessions
 * @param znodes all znodes; the key is the path
 */
public record QuorumContent(SortedSet<Long> sessions, SortedMap<String, ZnodeState> znodes) {

    public QuorumContent {
        sessions = Collections.unmodifiableSortedSet(new TreeSet<>(sessions));
        znodes = Collections.unmodifiableSortedMap(new TreeMap<>(znodes));
    }
}
