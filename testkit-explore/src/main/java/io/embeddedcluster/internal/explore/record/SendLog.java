package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Notes the {@link Sends} of one run. Threading: any thread. */
public final class SendLog implements Moments.Listener, AutoCloseable {
    /** Each send comes twice. */
    private static final int MOST_SENDS = 2 * Usual.MOST_STEPS;

    private final Moments moments;
    private final List<Occurrence> sends = new ArrayList<>();
    private final Set<String> receivers = new TreeSet<>();
    private Runnable removal = () -> {};

    private SendLog(Moments moments) {
        this.moments = moments;
    }

    /** Begins to listen. Arm the faults afterwards. */
    public static SendLog begin(Moments moments) {
        SendLog log = new SendLog(moments);
        log.removal = moments.listen(log);
        return log;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.role() == RequestRole.SENDS && sends.size() < MOST_SENDS) {
            sends.add(occurrence);
        }
        if (occurrence.isReceipt() && receivers.size() < MOST_SENDS) {
            receivers.add(occurrence.request().peer());
        }
        return Optional.empty();
    }

    /** {@return the sends so far} Threading: any thread but an event loop. */
    public Sends record(Usual usual, boolean haveAllOfTestArrived) {
        List<Occurrence> all;
        Set<String> peers;
        synchronized (this) {
            all = List.copyOf(sends);
            peers = new TreeSet<>(receivers);
        }
        return new Sends(
                all.stream().map(Occurrence::seen).toList(),
                peers,
                reaches(all, usual.dueKinds()),
                sendersOfLosses(all),
                haveAllOfTestArrived);
    }

    private static Map<StepName, Set<WorkKind>> reaches(List<Occurrence> sends, Set<WorkKind> kinds) {
        Map<StepName, Set<WorkKind>> reaches = new LinkedHashMap<>();
        for (Occurrence send : sends) {
            for (RequestSubject subject : send.subjects()) {
                boolean isRouted = send.member().traffic().isRouted(subject);
                reaches.computeIfAbsent(
                        send.stepName(subject),
                        step -> kinds.stream()
                                .filter(kind -> isRouted
                                        || (kind instanceof Place place
                                                && place.name().equals(step.target())))
                                .collect(Collectors.toCollection(LinkedHashSet::new)));
            }
        }
        return reaches;
    }

    private List<Set<String>> sendersOfLosses(List<Occurrence> sends) {
        return moments.members().stream()
                .flatMap(member -> member.data().sendersOfUnsafeLosses().stream())
                .<Set<String>>map(isOfSender -> sends.stream()
                        .map(Occurrence::request)
                        .filter(isOfSender)
                        .map(EdgeRequest::peer)
                        .collect(Collectors.toCollection(TreeSet::new)))
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        removal.run();
    }
}
