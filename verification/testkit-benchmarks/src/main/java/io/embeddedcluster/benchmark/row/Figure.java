package io.embeddedcluster.benchmark.row;

import java.util.Optional;

/**
 * One measured value.
 *
 * @param title the name of the line in the table
 * @param unit the unit of the value
 * @param value the number
 */
public record Figure(String title, Unit unit, double value) {

    private static final String PREFIX = "figure;";

    /** {@return the figure as a line of output, which can stand between lines of loggers} */
    public String toLine() {
        return PREFIX + unit + ";" + value + ";" + title;
    }

    /** {@return the figure in a line of output, or empty for any other line} */
    public static Optional<Figure> parse(String line) {
        if (!line.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String[] parts = line.split(";", 4);
        return Optional.of(new Figure(parts[3], Unit.valueOf(parts[1]), Double.parseDouble(parts[2])));
    }
}
