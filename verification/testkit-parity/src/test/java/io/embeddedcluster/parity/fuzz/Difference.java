package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * One field that differs between two answers.
 *
 * @param path the place of the field, for example {@code topics.0.error_code}
 * @param ours the value in our answer, or "absent"
 * @param real the value in the answer of the real server, or "absent"
 */
record Difference(String path, Object ours, Object real) {

    private static final String ABSENT = "absent";

    /** Returns the smallest parts that differ. */
    static List<Difference> between(Object ours, Object real) {
        List<Difference> differences = new ArrayList<>();
        compare("", ours, real, differences);
        return differences;
    }

    private static void compare(String path, Object ours, Object real, List<Difference> differences) {
        if (ours instanceof Map<?, ?> left && real instanceof Map<?, ?> right) {
            Set<Object> names = new LinkedHashSet<>(left.keySet());
            names.addAll(right.keySet());
            names.forEach(name -> compare(path + "." + name, valueOf(left, name), valueOf(right, name), differences));
        } else if (ours instanceof List<?> left && real instanceof List<?> right && left.size() == right.size()) {
            for (int i = 0; i < left.size(); i++) {
                compare(path + "." + i, left.get(i), right.get(i), differences);
            }
        } else if (!Objects.equals(ours, real)) {
            differences.add(new Difference(path.substring(Math.min(1, path.length())), ours, real));
        }
    }

    private static Object valueOf(Map<?, ?> map, Object name) {
        return map.containsKey(name) ? map.get(name) : ABSENT;
    }

    /** {@return the path without the positions in arrays} */
    String field() {
        return path.replaceAll("\\.\\d+", "");
    }

    @Override
    public String toString() {
        return path + ": ours " + ours + ", real " + real;
    }
}
