package io.embeddedcluster.dropin.internal.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rows of one query, as {@code psql} prints them. */
record PsqlTable(List<Column> columns, List<List<String>> rows) {
    record Column(String name, boolean isNumber) {}

    String print(Options options) {
        boolean isAligned = !options.has("-A|--no-align");
        boolean hasFrame = !options.has("-t|--tuples-only");
        String separator = options.value("-F|--field-separator").orElse("|");
        int[] widths = IntStream.range(0, columns.size()).map(this::width).toArray();
        List<String> lines = new ArrayList<>();
        if (hasFrame && isAligned) {
            lines.add(line("|", index -> centered(columns.get(index).name(), widths[index] + 2)));
            lines.add(line("+", index -> "-".repeat(widths[index] + 2)));
        } else if (hasFrame) {
            lines.add(line(separator, index -> columns.get(index).name()));
        }
        rows.forEach(row -> lines.add(
                isAligned
                        ? line(" |", index -> " " + cell(row.get(index), index, widths[index]))
                        : String.join(separator, row)));
        if (hasFrame) {
            lines.add("(" + rows.size() + (rows.size() == 1 ? " row)" : " rows)"));
        }
        return Output.ofLines(lines.stream()).out() + (isAligned ? "\n" : "");
    }

    private int width(int index) {
        return rows.stream()
                .mapToInt(row -> row.get(index).length())
                .reduce(columns.get(index).name().length(), Math::max);
    }

    private String line(String separator, IntFunction<String> cell) {
        return IntStream.range(0, columns.size()).mapToObj(cell).collect(Collectors.joining(separator));
    }

    private static String centered(String name, int width) {
        return " ".repeat((width - name.length()) / 2) + name + " ".repeat((width - name.length() + 1) / 2);
    }

    private String cell(String value, int index, int width) {
        String room = " ".repeat(width - value.length());
        return columns.get(index).isNumber() ? room + value : index == columns.size() - 1 ? value : value + room;
    }
}
