package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Call;
import java.util.List;

/**
 * Explains what has happened to a record, with nothing but what the history shows.
 *
 * @param group the group that the text is about; empty if it is about no group, or about several
 * @param calls the requests that the text names
 */
record Reason(String text, String group, List<Call> calls) {

    static Reason of(String text, Call... calls) {
        return new Reason(text, "", List.of(calls));
    }

    Reason with(String clause) {
        return new Reason(text + "; " + clause, group, calls);
    }

    Reason inGroup(String id) {
        return new Reason(text, id, calls);
    }

    /** {@return a story that has this reason} */
    Story addTo(Story story) {
        return story.with(calls).inGroup(group);
    }
}
