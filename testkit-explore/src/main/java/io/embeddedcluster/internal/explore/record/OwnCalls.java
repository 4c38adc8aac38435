package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.moment.SeenCall;
import io.embeddedcluster.internal.source.Caller;
import java.io.Serializable;
import java.util.Set;

/**
 * The calls that no fault may lose or double, because they are the test's own.
 *
 * @param inputs the {@linkplain Occurrence#general general} names of the topics, queues and exchanges through which messages reach the application
 * @param hasApplication false if the test makes all calls, so that its reads and writes stand for an application
 */
public record OwnCalls(Set<String> inputs, boolean hasApplication) implements Serializable {

    /** {@return whether a call is the test's own} */
    public boolean have(SeenCall call) {
        return !call.role().isReceipt()
                && ((call.caller() == Caller.TEST && (hasApplication || call.role() == RequestRole.SENDS))
                        || haveAsInput(call));
    }

    /** {@return whether the test may have sent this message, and the application receives it} */
    public boolean haveAsInput(SeenCall call) {
        return call.role() == RequestRole.SENDS
                && call.caller().mayBeTest()
                && call.subjects().stream().anyMatch(subject -> inputs.contains(Occurrence.general(subject.name())));
    }
}
