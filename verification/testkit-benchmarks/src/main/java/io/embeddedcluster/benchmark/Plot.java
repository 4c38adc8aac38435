package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.Results.Line;
import io.embeddedcluster.benchmark.peer.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws a bar for each line of the table. The bar shows how many times better the testkit is than the same number of real servers. */
final class Plot {

    private static final List<Peer> PEERS = List.of(Peer.KAFKA, Peer.CURATOR);

    private static final int LINE_HEIGHT = 22;
    private static final int TOP = 40;
    private static final int WIDTH = 900;
    private static final int AXIS = 470;
    private static final int TENFOLD = 100;

    /** The ends of the axis, as powers of ten: on the left, next to the titles, and on the right. */
    private static final double LEFTMOST = -1;

    private static final double RIGHTMOST = 3.7;

    private Plot() {}

    /** {@return the plot as SVG, with a logarithmic scale; bars to the right of the axis are better} */
    static String of(Results results) {
        List<String> bars = new ArrayList<>();
        for (Peer peer : PEERS) {
            for (Line line : results.lines()) {
                if (peer == Peer.KAFKA && line.title().equals("close")) {
                    continue; // Kafka's processes close much sooner than its test kit
                }
                line.ratio(peer)
                        .ifPresent(ratio -> bars.add(bar(name(peer, line), ratio, TOP + bars.size() * LINE_HEIGHT)));
            }
        }
        int height = TOP + bars.size() * LINE_HEIGHT;
        return String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\""
                                + " font-family=\"sans-serif\" font-size=\"12\">%n"
                                + "<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>%n"
                                + "<text x=\"%d\" y=\"20\" text-anchor=\"middle\">times better than real servers</text>%n"
                                + "<path d=\"M%d 28V%d\" stroke=\"black\"/>%n",
                        WIDTH,
                        height,
                        AXIS,
                        AXIS,
                        height)
                + String.join("", bars)
                + "</svg>\n";
    }

    private static String name(Peer peer, Line line) {
        return switch (peer.size().protocol()) {
            case KAFKA -> line.title();
            case ZOOKEEPER -> "ensemble: " + line.title();
            case REDIS -> "Redis: " + line.title();
            case AMQP -> "RabbitMQ: " + line.title();
            case JMS -> "JMS: " + line.title();
            case ROCKETMQ -> "RocketMQ: " + line.title();
            case REGISTRY -> "registry: " + line.title();
            case SQL -> "SQL: " + line.title();
        };
    }

    private static String bar(String title, double ratio, int y) {
        double length = Math.max(LEFTMOST, Math.min(RIGHTMOST, Math.log10(ratio))) * TENFOLD;
        boolean better = length >= 0;
        return String.format(
                Locale.ROOT,
                "<text x=\"10\" y=\"%d\">%s</text>%n"
                        + "<rect x=\"%.0f\" y=\"%d\" width=\"%.0f\" height=\"14\" fill=\"%s\"/>%n"
                        + "<text x=\"%.0f\" y=\"%d\">%.1f×</text>%n",
                y + 12,
                title,
                better ? AXIS : AXIS + length,
                y,
                Math.abs(length),
                better ? "seagreen" : "firebrick",
                better ? AXIS + length + 5 : AXIS + 5,
                y + 12,
                ratio);
    }
}
