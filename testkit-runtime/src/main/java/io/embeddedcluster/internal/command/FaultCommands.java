package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultSchedule;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.WorldFaults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commands that list all faults, remove them, and inject random faults. */
final class FaultCommands {

    private final WorldFaults faults;

    FaultCommands(JoinedWorld world) {
        this.faults = world.faults();
    }

    void addTo(CommandTable commands) {
        // Reference programs#general-commands: `faults` | JSON: the active faults, and how often each of them has fired
        commands.ask(
                "faults",
                0,
                words -> Json.of(
                        faults.active().stream().map(FaultCommands::parts).toList()));
        // Reference programs#general-commands: `heal` | ends all faults
        commands.ask("heal", 0, words -> heal());
        // Reference programs#general-commands: `storm <seed> <time>` | injects random faults for this time, and answers
        // when the cluster has recovered
        commands.ask("storm <seed> <time>", 2, this::storm);
    }

    private static Map<String, Object> parts(Fault fault) {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("description", fault.description());
        parts.put("timesFired", fault.timesFired());
        return parts;
    }

    // Reference programs#commands: A [fault](../faults.md) lasts until you send `heal`.
    private String heal() {
        int healed = faults.active().size();
        faults.heal();
        return healed + " healed";
    }

    /** Returns after all faults are healed and the clusters have recovered. */
    private String storm(List<String> words) {
        long seed = Quantities.whole("seed", words.get(0), Long.MIN_VALUE, Long.MAX_VALUE);
        FaultSchedule schedule = faults.schedule(seed).during(Quantities.time(words.get(1)));
        schedule.run();
        return schedule.toString();
    }
}
