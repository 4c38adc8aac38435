package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.world.Instance;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One step of a {@link StepLog} that is no read and has no empty answer.
 *
 * @param words with its own subject, which the name of its kind can lack
 * @param system the first node of the cluster or link; empty for an effect
 * @param awaitsCommit whether the step is a write that counts only after a commit
 * @param application empty if the client belongs to no instance, like the instance
 * @param arrivalNanos when the request has reached its server; for other steps, their time
 * @param nanos when the step has ended, as {@link System#nanoTime} has it
 */
public record Step(
        StepName kind,
        String words,
        RequestRole role,
        String system,
        boolean awaitsCommit,
        String application,
        String instance,
        long arrivalNanos,
        long nanos)
        implements Serializable {

    static Step now(Occurrence occurrence, RequestRole role, Optional<Long> arrivalNanos) {
        long nanos = System.nanoTime();
        return new Step(
                occurrence.stepNames().get(0),
                occurrence.describeWithoutActor(),
                role,
                occurrence.isEffect() ? "" : occurrence.member().name(),
                occurrence.member().traffic().awaitsCommit(occurrence.request()),
                occurrence.application().orElse(""),
                occurrence.instance().map(Instance::name).orElse(""),
                arrivalNanos.orElse(nanos),
                nanos);
    }

    /**
     * Sorts steps by their arrival, because a server can send the message that a request has set free before it ends this request. A request that a fault
     * has held counts from its end.
     *
     * @param faultNanos the times of the faults
     */
    public static List<Step> inOrder(List<Step> steps, List<Long> faultNanos) {
        return steps.stream()
                .sorted(Comparator.comparingLong(step ->
                        faultNanos.stream().anyMatch(fault -> fault - step.arrivalNanos >= 0 && fault - step.nanos < 0)
                                ? step.nanos
                                : step.arrivalNanos))
                .toList();
    }

    /** {@return the words, and the name of the instance if the step has an instance} */
    public String wordsWithInstance() {
        return instance.isEmpty() ? words : words + " by " + instance;
    }

    /** {@return whether a client gets messages} */
    public boolean isReceipt() {
        return role.isReceipt();
    }

    /** {@return whether the step is a send, another write or an effect} */
    public boolean isWrite() {
        return role.isWrite();
    }
}
