package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.moment.SeenCall;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The messages that clients have sent in one run.
 *
 * @param all each send before and after its server has handled it, oldest first
 * @param receivers the connections that have got messages
 * @param reaches for the name of each send, the usual work to which its message can lead
 * @param sendersOfLosses for each lost message that its sender had not asked the servers to keep, the connections of this sender
 * @param haveAllOfTestArrived whether each message of the test is known to have reached a server
 */
public record Sends(
        List<SeenCall> all,
        Set<String> receivers,
        Map<StepName, Set<WorkKind>> reaches,
        List<Set<String>> sendersOfLosses,
        boolean haveAllOfTestArrived)
        implements Serializable {}
