package io.embeddedcluster.internal.judge.delivery;

import java.util.List;
import java.util.function.Predicate;

/** Binary search. */
final class Search {

    private Search() {}

    /** {@return the index of the first element with a property that all later elements have too; the size if there is none} */
    static <T> int firstIndex(List<T> sorted, Predicate<T> property) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (property.test(sorted.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
