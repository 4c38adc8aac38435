package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.kafka.SessionState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what ZooKeeper clients have lost with their sessions, and have not renewed. */
final class EndedSessions {

    private static final int MOST_FACTS = 2;

    private EndedSessions() {}

    /** {@return a part of a sentence for each such ephemeral znode and watch} */
    static List<String> facts(List<Operation> history, List<SessionState> open) {
        Set<String> ids = open.stream()
                .map(session -> "0x" + Long.toHexString(session.id()))
                .collect(Collectors.toSet());
        List<Operation> accepted = history.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
        return Stream.concat(ephemerals(accepted, ids), watches(accepted, ids))
                .limit(MOST_FACTS)
                .toList();
    }

    /** The history does not have all paths of a multi, which can have created or deleted any znode. */
    private static Stream<String> ephemerals(List<Operation> operations, Set<String> open) {
        Map<String, Operation> lastByPath = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (operation.function().equals("multi")) {
                lastByPath.clear();
            } else if (operation.function().equals("create")
                    || operation.function().equals("delete")) {
                lastByPath.put(operation.subject(), operation);
            }
        }
        return lastByPath.values().stream()
                .filter(last -> last.outcome() == Outcome.OK
                        && last.detail().startsWith("mode=EPHEMERAL ")
                        && !open.contains(last.client()))
                .map(last -> "the ephemeral znode " + last.subject()
                        + " has ended with its session, and no client has created it again");
    }

    private static Stream<String> watches(List<Operation> operations, Set<String> open) {
        Map<String, Boolean> hasOpenWatcher = new LinkedHashMap<>();
        operations.stream()
                .filter(operation -> operation.function().equals("add-watch")
                        || operation.detail().startsWith("watch=true"))
                .forEach(watch ->
                        hasOpenWatcher.merge(watch.subject(), open.contains(watch.client()), Boolean::logicalOr));
        return hasOpenWatcher.entrySet().stream()
                .filter(path -> !path.getValue())
                .map(path -> "the session that watched " + path.getKey()
                        + " has ended, and no open session has set this watch");
    }
}
