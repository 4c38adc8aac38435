package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/**
 * A member has asked to leave its group.
 *
 * @param reason the reason in the client's own words; may be empty
 */
public record Left(Call call, Member member, String reason) implements KafkaOperation {

    static Left read(Call call, OperationReader in) {
        return new Left(call, in.member(), in.text());
    }

    @Override
    public void write(OperationWriter out) {
        out.member(member).text(reason);
    }

    @Override
    public Operation view() {
        return call.view("leave", member.group(), "member=" + member.id() + " reason=" + reason);
    }
}
