package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.world.Instance;

/**
 * One step of a {@link StepLog} that is no read and has no empty answer.
 *
 * @param words with its own subject, which the name of its kind can lack
 * @param system the first node of the cluster or link; empty for an effect
 * @param awaitsCommit whether the step is a write that counts only after a commit
 * @param application empty if the client belongs to no instance, like the instance
 * @param nanos as {@link System#nanoTime} has it
 */
public record Step(
        String kind,
        String words,
        RequestRole role,
        String system,
        boolean awaitsCommit,
        String application,
        String instance,
        long nanos) {

    static Step now(Occurrence occurrence, RequestRole role) {
        return new Step(
                occurrence.stepNames().get(0),
                occurrence.describeWithoutActor(),
                role,
                occurrence.isEffect() ? "" : occurrence.system(),
                occurrence.member().adapter().awaitsCommit(occurrence.request()),
                occurrence.application().orElse(""),
                occurrence.instance().map(Instance::name).orElse(""),
                System.nanoTime());
    }

    /** {@return whether a client gets messages} */
    public boolean isReceipt() {
        return role == RequestRole.RECEIVES || role == RequestRole.DELIVERS;
    }

    /** {@return whether the step is a send, another write or an effect} */
    public boolean isWrite() {
        return role == RequestRole.SENDS || role == RequestRole.WRITES;
    }
}
