package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes the requests that a fault has not chosen, to explain why it has not fired. Threading: any thread. */
final class OtherRequests {

    private static final int MOST_SHOWN = 20;

    private final Set<RequestSubject> subjects = new LinkedHashSet<>();
    private final Set<String> apis = new LinkedHashSet<>();

    /**
     * Notes one request.
     *
     * @param hasChosenApi whether the request has the chosen name, and only another subject
     * @param chosenKinds the kinds of subjects by which the fault chooses
     */
    synchronized void add(EdgeRequest request, boolean hasChosenApi, Set<String> chosenKinds) {
        if (apis.size() < MOST_SHOWN) {
            apis.add(request.api());
        }
        if (hasChosenApi && subjects.size() < MOST_SHOWN) {
            request.subjects().stream().limit(MOST_SHOWN).forEach(subjects::add);
            request.parts().stream()
                    .flatMap(part -> part.subjects().stream())
                    .filter(subject -> chosenKinds.contains(subject.kind()))
                    .limit(MOST_SHOWN)
                    .forEach(subjects::add);
            if (!request.clientId().isEmpty()) {
                subjects.add(new RequestSubject("client id", request.clientId()));
            }
        }
    }

    /** {@return one sentence} */
    synchronized String explain() {
        if (!subjects.isEmpty()) {
            return subjects.stream()
                    .map(subject -> (subject.kind() + " " + subject.name()).strip())
                    .collect(Collectors.joining(", ", "Such requests were only about: ", "."));
        }
        return apis.isEmpty()
                ? "These nodes have served no client meanwhile."
                : "These nodes have served only: " + String.join(", ", apis) + ".";
    }
}
