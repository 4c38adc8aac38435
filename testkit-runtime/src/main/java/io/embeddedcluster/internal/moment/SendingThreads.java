package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.worker.SkippedTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sees in a run without faults which thread sends to each destination, so that the test and the application can share a client. A send belongs to the
 * application if its thread receives messages, and executes only the code of the application. Only a JVM with the agent sees the calls.
 *
 * <p>Threading: created on the thread of the test; then any thread.
 */
final class SendingThreads {

    /** After so many sends, no destination counts as the application's. */
    private static final int MOST_SENDS = 20_000;

    private record Call(Set<String> destination, Caller caller, Thread thread) {}

    private final Moments moments;
    private final Optional<TestCode> code;
    private final Map<String, String> getters = new HashMap<>();
    private final Set<String> receipts = new HashSet<>();
    private final Set<Call> calls = new HashSet<>();

    /** A thread can wait for its first message before the watch begins, so it may come here only after its first send. */
    private final Set<Thread> receivers = new HashSet<>();

    /** The names of the requests before the first receipt. The test may have made their calls before its method. */
    private final Set<Set<String>> earlyRequests = new HashSet<>();

    /** Otherwise the application can be in the test sources. */
    private boolean isApplicationElsewhere;

    private boolean hasReceipt;
    private int sendCount;

    SendingThreads(Moments moments) {
        this.moments = moments;
        code = moments.testCode().filter(known -> known.maySend(moments.libraryPackages()));
        isApplicationElsewhere = code.filter(TestCode::namesMainSources).isPresent()
                || HostedApplication.ofThisThread().isPresent();
        moments.members().stream().map(member -> member.adapter().clientCalls()).forEach(known -> {
            getters.putAll(known.sends());
            receipts.addAll(known.receipts());
        });
    }

    /** {@return a function that ends the watch} */
    Runnable watch() {
        Set<String> methods = new HashSet<>(receipts);
        methods.addAll(getters.keySet());
        return code.isPresent() ? SkippedTime.watchCalls(methods, this::enters) : () -> {};
    }

    synchronized void add(Occurrence occurrence) {
        hasReceipt |= occurrence.isReceipt();
        if (!hasReceipt && occurrence.role() == RequestRole.SENDS) {
            earlyRequests.add(occurrence.generalNames());
        }
    }

    private void enters(String method, List<Object> arguments) {
        String getter = getters.get(method);
        if (getter == null) {
            addReceiver();
        } else if (countSend()) {
            addCall(destination(getter, arguments), code.orElseThrow().caller());
        }
    }

    private synchronized void addReceiver() {
        if (receivers.size() < MOST_SENDS) {
            receivers.add(Thread.currentThread());
        }
    }

    private synchronized boolean countSend() {
        return ++sendCount <= MOST_SENDS;
    }

    private synchronized void addCall(Set<String> destination, Caller caller) {
        calls.add(new Call(destination, caller, Thread.currentThread()));
        isApplicationElsewhere |= caller == Caller.MAIN_SOURCES;
    }

    /** {@return no name if the destination is not known; each request then matches it} */
    private static Set<String> destination(String getter, List<Object> arguments) {
        return arguments.stream()
                .flatMap(argument -> read(getter, argument))
                .filter(name -> !name.isEmpty())
                .map(Occurrence::general)
                .collect(Collectors.toSet());
    }

    private static Stream<String> read(String getter, Object argument) {
        try {
            return Stream.ofNullable(argument.getClass().getMethod(getter).invoke(argument))
                    .map(Object::toString);
        } catch (ReflectiveOperationException isOtherArgument) {
            return Stream.empty();
        }
    }

    /** @param names as {@link InputTargets#names} */
    synchronized InputTargets targets(Set<String> names) {
        Map<Boolean, Set<Set<String>>> bySide = calls.stream()
                .collect(Collectors.partitioningBy(
                        this::isOfApplication, Collectors.mapping(Call::destination, Collectors.toSet())));
        return new InputTargets(names, bySide.getOrDefault(true, Set.of()), bySide.getOrDefault(false, Set.of()));
    }

    /** If the test has instances, only their ports show the application. */
    private boolean isOfApplication(Call call) {
        return sendCount <= MOST_SENDS
                && moments.applications().isEmpty()
                && !call.destination().isEmpty()
                && earlyRequests.stream().noneMatch(names -> names.containsAll(call.destination()))
                && receivers.contains(call.thread())
                && call.caller() == (isApplicationElsewhere ? Caller.MAIN_SOURCES : Caller.BESIDE_THE_TEST);
    }
}
