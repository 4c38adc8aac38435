package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Notes the {@link Sends} of one run. Threading: any thread. */
public final class SendLog implements Moments.Listener, AutoCloseable {
    /** Each send comes twice, and an exploration refuses a test with half as many steps. */
    private static final int MOST_SENDS = 200_000;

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

    /** @param kinds with names such as {@code topic orders} */
    private static Map<String, Set<String>> reaches(List<Occurrence> sends, Set<String> kinds) {
        Map<String, Set<String>> reaches = new TreeMap<>();
        for (Occurrence send : sends) {
            for (RequestSubject subject : send.subjects()) {
                RequestSubject general = new RequestSubject(subject.kind(), Occurrence.general(subject.name()));
                reaches.computeIfAbsent(
                        send.withSubject(subject),
                        step -> kinds.stream()
                                .filter(kind -> send.member()
                                        .traffic()
                                        .mayLeadTo(general, kind.substring(kind.indexOf(' ') + 1)))
                                .collect(Collectors.toCollection(TreeSet::new)));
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
