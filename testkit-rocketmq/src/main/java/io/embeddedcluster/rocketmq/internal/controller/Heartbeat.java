package io.embeddedcluster.rocketmq.internal.controller;

import io.embeddedcluster.internal.host.NodeName;
import java.util.List;

/**
 * What a broker tells the controllers about itself.
 *
 * @param run differs for each start of the broker
 * @param knownEpoch the highest epoch in which the broker has had a role
 * @param logEpoch the epoch at the end of its log; 0 if its disk is new
 * @param version of the {@link GroupState} that a master wants to change
 * @param wantedSyncSet empty, unless the broker is a master and asks for this sync set
 */
public record Heartbeat(
        long run, int knownEpoch, int logEpoch, long endOffset, long version, List<NodeName> wantedSyncSet) {

    public Heartbeat {
        wantedSyncSet = List.copyOf(wantedSyncSet);
    }

    static Heartbeat decode(String text) {
        List<String> words = List.of(text.split(" ", -1));
        return new Heartbeat(
                Long.parseLong(words.get(0)),
                Integer.parseInt(words.get(1)),
                Integer.parseInt(words.get(2)),
                Long.parseLong(words.get(3)),
                Long.parseLong(words.get(4)),
                GroupState.names(words.get(5)));
    }

    /** {@return this heartbeat as one line} */
    public String encode() {
        return run + " " + knownEpoch + " " + logEpoch + " " + endOffset + " " + version + " "
                + GroupState.word(wantedSyncSet);
    }
}
