package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/** A consumer has asked to join its group. */
public record Joined(Call call, Member member) implements KafkaOperation {

    static Joined read(Call call, OperationReader in) {
        return new Joined(call, in.member());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member);
    }

    @Override
    public Operation view() {
        return call.view("join", member.group(), "member=" + member.id());
    }
}
