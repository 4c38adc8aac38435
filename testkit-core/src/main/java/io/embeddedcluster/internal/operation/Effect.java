package io.embeddedcluster.internal.operation;

import io.embeddedcluster.history.Operation;

/**
 * The application has done something with a record. The client of the call is the thread that has reported this.
 *
 * @param list the name of the list of effects
 * @param value names the record, as {@link RecordText} writes it
 */
public record Effect(Call call, String list, String value) implements KafkaOperation {

    static Effect read(Call call, OperationReader in) {
        return new Effect(call, in.name(), in.text());
    }

    @Override
    public void write(OperationWriter out) {
        out.text(list).text(value);
    }

    @Override
    public Operation view() {
        return call.view("effect", list, "value=" + value);
    }
}
