package io.embeddedcluster.internal.edge;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules of one edge, at least one. The first rule that does not return {@code PASS} decides. Threading: immutable. */
public final class InstalledRules {

    private final List<Entry> entries;
    private final Consumer<Throwable> defects;

    private InstalledRules(List<Entry> entries, Consumer<Throwable> defects) {
        this.entries = List.copyOf(entries);
        this.defects = defects;
    }

    static InstalledRules with(
            @Nullable InstalledRules present, Entry added, boolean isFirst, Consumer<Throwable> defects) {
        List<Entry> entries = new ArrayList<>(present == null ? List.of() : present.entries);
        entries.add(isFirst ? 0 : entries.size(), added);
        return new InstalledRules(entries, defects);
    }

    static @Nullable InstalledRules without(@Nullable InstalledRules present, Entry removed) {
        if (present == null) {
            return null;
        }
        List<Entry> entries = new ArrayList<>(present.entries);
        entries.remove(removed);
        return entries.isEmpty() ? null : new InstalledRules(entries, present.defects);
    }

    /** Returns what happens to a request. If a rule refuses a part of it, the later rules decide about the other parts. */
    public RequestVerdict onRequest(EdgeRequest request) {
        return onRequest(request, 0);
    }

    private RequestVerdict onRequest(EdgeRequest request, int firstIndex) {
        for (int i = firstIndex; i < entries.size(); i++) {
            RequestVerdict verdict = ask(entries.get(i), request, RequestVerdict.PASS, rule -> rule.onRequest(request));
            if (verdict instanceof Verdict.RefusePart refusal) {
                EdgeRequest rest = request.without(refusal.part());
                return rest.parts().isEmpty()
                        ? refusal
                        : new Verdict.RefusePart(refusal.part(), refusal.error(), onRequest(rest, i + 1));
            }
            if (!verdict.isPass()) {
                return verdict;
            }
        }
        return RequestVerdict.PASS;
    }

    /** Returns what happens to the response to a request. */
    public AnswerVerdict onAnswer(EdgeRequest request) {
        for (Entry entry : entries) {
            AnswerVerdict verdict = ask(entry, request, AnswerVerdict.PASS, rule -> rule.onAnswer(request));
            if (!verdict.isPass()) {
                return verdict;
            }
        }
        return AnswerVerdict.PASS;
    }

    private <V> V ask(Entry entry, EdgeRequest request, V pass, Function<RequestRule, V> question) {
        try {
            return question.apply(entry.rule);
        } catch (RuntimeException | Error e) {
            defects.accept(new IllegalStateException("rule \"" + entry.name + "\" failed on " + request, e));
            return pass;
        }
    }

    /** One installation of a rule. The same rule can be installed twice, so entries are compared by identity. */
    static final class Entry {

        private final String name;
        private final RequestRule rule;

        Entry(String name, RequestRule rule) {
            this.name = name;
            this.rule = rule;
        }
    }
}
