package io.embeddedcluster.registry.internal.format.json;

import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.format.Verdicts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Applies the patterns of {@code patternProperties}. A pattern can backtrack for hours, so its work counts as steps of the comparison. */
final class NamePatterns {

    private static final int READS_PER_STEP = 100;

    /** The letters that each matching name begins with. A letter before a quantifier can be missing. */
    private static final Pattern PREFIX = Pattern.compile("\\^([\\w-]*)(?![?*{])");

    private final Verdicts<?> verdicts;
    private final Map<String, Pattern> compiled = new LinkedHashMap<>();
    private long readCount;

    NamePatterns(Verdicts<?> verdicts) {
        this.verdicts = verdicts;
    }

    boolean matches(String pattern, String name) {
        countRead();
        try {
            return compiled.computeIfAbsent(pattern, Pattern::compile)
                    .matcher(new CountedName(name))
                    .find();
        } catch (PatternSyntaxException e) {
            throw RegistryException.invalidSchema("patternProperties: " + pattern + " (" + e.getDescription() + ")");
        }
    }

    /** {@return false only if no name matches both patterns} */
    boolean mayOverlap(String one, String other) {
        verdicts.spend(1);
        String first = prefixOf(one);
        String second = prefixOf(other);
        return first.startsWith(second) || second.startsWith(first);
    }

    private static String prefixOf(String pattern) {
        Matcher prefix = PREFIX.matcher(pattern);
        return !pattern.contains("|") && prefix.lookingAt() ? prefix.group(1) : "";
    }

    private void countRead() {
        if (++readCount % READS_PER_STEP == 0) {
            verdicts.spend(1);
        }
    }

    private final class CountedName implements CharSequence {

        private final String name;

        CountedName(String name) {
            this.name = name;
        }

        @Override
        public char charAt(int index) {
            countRead();
            return name.charAt(index);
        }

        @Override
        public int length() {
            return name.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return name.subSequence(start, end);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
