package io.embeddedcluster.rocketmq.internal.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The messages of the ledger that the log of one master has. A log can be larger than the heap, so a stock has no bodies. */
public final class Stock {

    /** How often consumers can see each message; 0 while it waits for its delay or its commit. */
    final Map<MessageKey, Integer> visibleCounts = new HashMap<>();

    final Map<Skips.Skip, List<MessageKey>> skipped = new LinkedHashMap<>();

    Stock() {}

    void add(MessageKey key, boolean isVisible, List<Skips.Skip> skips) {
        visibleCounts.merge(key, isVisible ? 1 : 0, Integer::sum);
        skips.forEach(
                skip -> skipped.computeIfAbsent(skip, _ -> new ArrayList<>()).add(key));
    }
}
