package io.embeddedcluster.internal.effect;

import io.embeddedcluster.internal.history.HeapBudget;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The effects of all lists at one moment. Each pass reads them again from their log, so they need not fit into the heap. */
@FunctionalInterface
public interface ReportedEffects {

    /**
     * Passes each effect to the action, in no certain order.
     *
     * @throws IncompleteHistoryException if some are lost
     */
    void forEach(Consumer<ReportedEffect> action);

    /**
     * Returns some of the effects, oldest first.
     *
     * @throws IncompleteHistoryException if some are lost, or if a check of them would fill the heap
     */
    default List<ReportedEffect> select(Predicate<ReportedEffect> isWanted) {
        List<ReportedEffect> selected = new ArrayList<>();
        HeapBudget budget = new HeapBudget("effects");
        forEach(effect -> {
            if (isWanted.test(effect)) {
                budget.add(effect.value());
                selected.add(effect);
            }
        });
        selected.sort(Comparator.comparingLong(ReportedEffect::micros));
        return selected;
    }

    /** {@return the effects of one list} */
    default ReportedEffects of(String list) {
        return action -> forEach(effect -> {
            if (effect.list().equals(list)) {
                action.accept(effect);
            }
        });
    }
}
