package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.check.Anomaly;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the ledger of a traffic with the log of its topic. Immutable. */
public final class Verdict {

    private static final int MOST_NUMBERS = 8;

    /**
     * The records that have broken one promise.
     *
     * @param anomalies one for each partition and reason
     */
    public record Breach(int recordCount, List<Anomaly> anomalies) {}

    /** One anomaly reports all records that have the same place and reason. */
    private record Group(String place, String reason) {}

    /** @param example the details of this record */
    private record Case(Fate fate, Group group, String example) {}

    private final String written;
    private final String read;
    private final List<Fate> fates;
    private final Numbering numbering;
    private final TopicLog log;
    private final Disturbances disturbances;

    /**
     * Takes the present state of a ledger.
     *
     * @param written the topic of the producer
     * @param read the topic of the consumer and of the log
     */
    public Verdict(String written, String read, Ledger ledger, TopicLog log, Disturbances disturbances) {
        this.written = written;
        this.read = read;
        this.fates = ledger.fates();
        this.numbering = ledger.numbering();
        this.log = log;
        this.disturbances = disturbances;
    }

    /** {@return how many records the producer has got} */
    public int sentCount() {
        return fates.size();
    }

    /** {@return how many records the producer has acknowledged} */
    public int acknowledgedCount() {
        return (int) fates.stream().filter(Fate::isAcknowledged).count();
    }

    /** {@return the records that the producer has given up} */
    public Breach failed() {
        List<Case> cases = new ArrayList<>();
        for (Fate fate : fates) {
            if (fate.failure() != null) {
                cases.add(
                        new Case(fate, new Group(written, "failed in the producer"), "failed with " + fate.failure()));
            }
        }
        return breach(cases, story -> new Anomaly("failed-record", story));
    }

    /** {@return the acknowledged records that the consumer has never read, or that the log has lost afterwards} */
    public Breach lost() {
        List<Case> cases = new ArrayList<>();
        for (Fate fate : fates) {
            Position acknowledged = fate.acknowledged();
            String reason = acknowledged == null ? "" : whyLost(fate, acknowledged);
            if (acknowledged != null && !reason.isEmpty()) {
                cases.add(new Case(
                        fate,
                        new Group(written + "-" + acknowledged.partition(), "acknowledged, but " + reason),
                        acknowledged.offset() < 0
                                ? "has no offset"
                                : "was acknowledged at offset " + acknowledged.offset()));
            }
        }
        return breach(cases, story -> new Anomaly("lost-record", story));
    }

    /** {@return empty if the record is not lost} */
    private String whyLost(Fate fate, Position acknowledged) {
        boolean isInLog = !log.positionsOf(fate.number()).isEmpty();
        if (fate.read() != null) {
            return isInLog || log.hasDeleted(fate.read()) || log.hasCompacted(fate.read())
                    ? ""
                    : "gone from the log after the consumer's read";
        }
        if (isInLog) {
            return "skipped by the consumer";
        }
        if (!read.equals(written)) {
            return "never copied to " + read;
        }
        if (log.hasCompacted(acknowledged)) {
            return ""; // a compacted topic promises only the last record of a key
        }
        return log.hasDeleted(acknowledged)
                ? "deleted by retention before the consumer's read"
                : "not in the log, and never read";
    }

    /** {@return the records that the log has more than once} */
    public Breach doubled() {
        List<Case> cases = new ArrayList<>();
        for (Fate fate : fates) {
            List<Position> positions = log.positionsOf(fate.number());
            if (positions.size() > 1) {
                cases.add(new Case(
                        fate,
                        new Group(placeOf(positions.get(0)), "written more than once"),
                        "is at " + textOf(positions.get(0)) + " and at " + textOf(positions.get(1))));
            }
        }
        return breach(cases, story -> new Anomaly("doubled-record", story));
    }

    /** {@return the acknowledged records that the consumer has read after a later record of their key, or in another partition} */
    public Breach outOfOrder() {
        List<Case> cases = new ArrayList<>();
        Map<String, Position> firstOfKey = new HashMap<>();
        for (Fate fate : fates) {
            Position position = fate.read();
            if (position == null || !fate.isAcknowledged()) {
                continue;
            }
            String key = numbering.key(fate.number());
            Position first = firstOfKey.computeIfAbsent(key, any -> position);
            if (first.partition() != position.partition()) {
                cases.add(new Case(
                        fate,
                        new Group(placeOf(position), "not in the partition of the earlier records of the same key"),
                        "has " + key + ", which began in " + placeOf(first)));
            } else if (fate.overtakenBy() >= 0) {
                Position later =
                        Objects.requireNonNull(fates.get(fate.overtakenBy()).read());
                cases.add(new Case(
                        fate,
                        new Group(placeOf(position), "read after a later record of the same key"),
                        "is at " + textOf(position) + ", and record " + fate.overtakenBy() + " at " + textOf(later)));
            }
        }
        return breach(cases, story -> new Anomaly("reordered-record", story));
    }

    /** {@return a sentence that names faults of the traffic} */
    public String faults() {
        return disturbances.around(0, Long.MAX_VALUE);
    }

    private String placeOf(Position position) {
        return read + "-" + position.partition();
    }

    private String textOf(Position position) {
        return placeOf(position) + "@" + position.offset();
    }

    private Breach breach(List<Case> cases, Function<String, Anomaly> anomaly) {
        return new Breach(
                cases.size(),
                cases.stream()
                        .collect(Collectors.groupingBy(Case::group, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(this::story)
                        .map(anomaly)
                        .toList());
    }

    private String story(List<Case> group) {
        Case first = group.getFirst();
        long fromMicros = first.fate().sentMicros();
        long toMicros = group.getLast().fate().answeredMicros();
        String numbers = group.stream()
                .limit(MOST_NUMBERS)
                .map(each -> Integer.toString(each.fate().number()))
                .collect(Collectors.joining(", ", "", group.size() > MOST_NUMBERS ? ", …" : ""));
        return first.group().place() + ": " + group.size() + (group.size() == 1 ? " record " : " records ")
                + first.group().reason() + ": " + numbers + ". Record "
                + first.fate().number() + " "
                + first.example() + ". Sent and answered from " + Disturbances.seconds(fromMicros) + " to "
                + Disturbances.seconds(toMicros) + ". " + disturbances.around(fromMicros, toMicros);
    }
}
