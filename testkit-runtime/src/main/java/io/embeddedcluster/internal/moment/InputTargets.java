package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.moment.SendLog.Send;
import java.io.Serializable;
import java.util.Set;

/**
 * The targets of the test's input in one run without faults. All names are {@linkplain Occurrence#general general}. A destination is a set of
 * names, such as an exchange and a routing key.
 *
 * @param names the topics, queues and exchanges through which messages have reached the application
 * @param ofApplication the destinations to which a thread of the application has sent
 * @param ofOthers the destinations to which the test may have sent
 */
public record InputTargets(Set<String> names, Set<Set<String>> ofApplication, Set<Set<String>> ofOthers)
        implements Serializable {

    /** {@return whether the test makes this send, and the application receives it} The application can send with a client of the test. */
    boolean haveAsInput(Send send) {
        Occurrence request = send.occurrence();
        return send.isOfTest()
                && request.subjects().stream().anyMatch(subject -> names.contains(Occurrence.general(subject.name())))
                && (!goesTo(ofApplication, request) || goesTo(ofOthers, request));
    }

    private static boolean goesTo(Set<Set<String>> destinations, Occurrence request) {
        return !destinations.isEmpty() && destinations.stream().anyMatch(request.generalNames()::containsAll);
    }
}
