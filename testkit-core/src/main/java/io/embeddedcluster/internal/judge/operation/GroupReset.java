package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;

/** An administrator has asked to delete a group, or to change or delete the offsets of a share group. */
public record GroupReset(Call call, String group) implements KafkaOperation {
    static GroupReset read(Call call, OperationReader in) {
        return new GroupReset(call, in.name());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(group);
    }

    @Override
    public Operation view() {
        return call.view("reset-group", group, "");
    }
}
