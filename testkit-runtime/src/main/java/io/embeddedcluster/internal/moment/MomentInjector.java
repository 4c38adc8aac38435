package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.MomentFaults;

/** Lets a test inject a fault at a moment. */
public record MomentInjector(Moments moments, String moment, int call) implements MomentFaults {

    /** Checks the values. */
    public MomentInjector {
        if (!moment.matches("[A-Z][A-Z0-9_.-]*( .+)?")) {
            throw new IllegalArgumentException(
                    "moment: \"" + moment + "\" (expected: a name such as PRODUCE of topic orders by shipper)");
        }
        if (call < 1) {
            throw new IllegalArgumentException("onCall: " + call + " (expected: at least 1)");
        }
    }

    @Override
    public MomentFaults onCall(int number) {
        return new MomentInjector(moments, moment, number);
    }

    @Override
    public Fault inject(String fault) {
        ArmedFault armed = new ArmedFault(moments, new ArmedFault.Aim(moment, call, fault));
        if (!armed.knownFaultTypes().contains(fault)) {
            throw new IllegalArgumentException("fault: " + fault
                    + " (expected: one that these servers and their engines have: " + armed.knownFaultTypes() + ")");
        }
        return armed.arm();
    }
}
