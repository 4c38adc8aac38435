package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import java.util.List;
import java.util.function.LongSupplier;

/** The operations of all clients of a system that needs no operations of its own. Threading: any thread. */
public class PlainRecording extends TextRecording<Operation> {

    /** Makes a recording that is off. */
    public PlainRecording(LongSupplier clockMicros) {
        super(clockMicros);
    }

    @Override
    protected final List<String> texts(Operation each) {
        return List.of(
                each.client(),
                each.node(),
                each.function(),
                each.subject(),
                each.detail(),
                each.outcome().name(),
                Long.toString(each.endMicros()));
    }

    @Override
    protected final Operation operation(long beginMicros, List<String> texts) {
        return new Operation(
                texts.get(0),
                texts.get(1),
                texts.get(2),
                texts.get(3),
                texts.get(4),
                Outcome.valueOf(texts.get(5)),
                beginMicros,
                Long.parseLong(texts.get(6)));
    }

    @Override
    protected final long beginMicros(Operation operation) {
        return operation.beginMicros();
    }
}
