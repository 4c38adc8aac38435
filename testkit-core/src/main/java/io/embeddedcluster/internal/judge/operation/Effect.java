package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The application has done something with a record. The client of the call is the thread that has reported this.
 *
 * @param list the name of the list of effects
 * @param value names the record, as {@link RecordText} writes it
 */
public record Effect(Call call, String list, String value) implements KafkaOperation {

    /** {@return operations and effects together, sorted by their beginning} */
    public static List<KafkaOperation> among(List<KafkaOperation> operations, List<ReportedEffect> effects) {
        List<KafkaOperation> all = new ArrayList<>(operations);
        all.addAll(of(effects));
        all.sort(Comparator.comparingLong(operation -> operation.call().beginMicros()));
        return all;
    }

    /** {@return the effects as operations, in the same order} */
    public static List<Effect> of(List<ReportedEffect> effects) {
        List<Effect> all = new ArrayList<>();
        Map<String, Sender> threads = new HashMap<>();
        for (ReportedEffect effect : effects) {
            Sender thread = threads.computeIfAbsent(effect.thread(), name -> new Sender(name, "", ""));
            all.add(new Effect(
                    new Call(thread, effect.micros(), effect.micros(), ErrorCode.NONE), effect.list(), effect.value()));
        }
        return all;
    }

    /** {@return whether the time is only that of a check} */
    public boolean isFromStore() {
        return call.client().equals(ReportedEffect.STORE);
    }

    @Override
    public void write(OperationWriter out) {
        throw new UnsupportedOperationException("the world stores the effects, not the brokers");
    }

    @Override
    public Operation view() {
        return call.view(ReportedEffect.FUNCTION, list, "value=" + value);
    }
}
