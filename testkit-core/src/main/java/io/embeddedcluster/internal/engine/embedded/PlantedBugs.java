package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.fault.BrokerBug;
import io.embeddedcluster.internal.engine.InjectedFault;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** The bugs that tests have planted in the brokers of one cluster. Threading: any thread. */
final class PlantedBugs {

    private final List<Planting> plantings = new CopyOnWriteArrayList<>();

    /** @param atFirstFiring runs on the event loop of a broker */
    InjectedFault plant(BrokerBug bug, Runnable atFirstFiring) {
        Planting planting = new Planting(bug, atFirstFiring, new AtomicLong());
        plantings.add(planting);
        return InjectedFault.of(planting.count()::get, () -> plantings.remove(planting));
    }

    /** {@return whether the bug is planted} Counts a firing, so ask only if the bug would change a decision. */
    boolean fires(BrokerBug bug) {
        if (plantings.isEmpty()) {
            return false;
        }
        boolean isPlanted = false;
        for (Planting planting : plantings) {
            if (planting.bug() == bug) {
                planting.fire();
                isPlanted = true;
            }
        }
        return isPlanted;
    }

    private record Planting(BrokerBug bug, Runnable atFirstFiring, AtomicLong count) {

        void fire() {
            if (count.getAndIncrement() == 0) {
                atFirstFiring.run();
            }
        }
    }
}
