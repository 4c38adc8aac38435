package io.embeddedcluster.internal.caller;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.ClientCalls.Kind;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.CallerSource;
import io.embeddedcluster.internal.moment.CallingThreads;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Lets the agent show the calls of clients, and writes their callers into {@link CallNotes}. Without the agent, it sees nothing.
 *
 * <p>Threading: any thread, in the middle of a call of any client. So no exception may leave a hook.
 */
public final class CallWatch implements AutoCloseable {

    /** A blocking socket shows the callers of all clients without a hook of their own. */
    public static final String SOCKET_WRITE = "sun.nio.ch.NioSocketImpl.write";

    /** A read with a timeout calls this method after each of its waits. */
    public static final String SOCKET_READ = "sun.nio.ch.NioSocketImpl.tryRead";

    private static final Pattern LOCAL_PORT = Pattern.compile("localport=(\\d+)");

    private final Map<Getter, Optional<Method>> getters = new ConcurrentHashMap<>();
    private final Optional<LoadedAgent> agent;
    private final CallNotes notes = new CallNotes();
    private final CallLines lines = new CallLines();
    private final CallingMethods methods = new CallingMethods();
    private final WritingThreads threads = new WritingThreads();
    private final Set<Thread> receivers = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final Set<String> foreignAdministrators = ConcurrentHashMap.newKeySet();
    private final Map<ClientCalls, Runnable> removals = new ConcurrentHashMap<>();
    private final Runnable removalOfSockets;
    private volatile TestCode code;

    private record Getter(Class<?> type, String name) {}

    /** Begins to watch the blocking sockets. */
    public CallWatch(TestCode code, Optional<LoadedAgent> agent) {
        this.agent = agent;
        this.code = code;
        removalOfSockets = watchCalls(Set.of(SOCKET_WRITE, SOCKET_READ), this::noteSocket);
    }

    private void noteSocket(String method, List<Object> objects) {
        if (method.equals(SOCKET_READ)) {
            threads.reads();
        } else {
            LOCAL_PORT.matcher(objects.get(0).toString()).results().forEach(port -> noteWrite(port.group(1), stack()));
        }
    }

    private Runnable watchCalls(Set<String> watched, BiConsumer<String, List<Object>> listener) {
        return agent.map(loaded -> loaded.watchCalls(watched, listener)).orElse(() -> {});
    }

    boolean hasAgent() {
        return agent.isPresent();
    }

    private void noteWrite(String port, List<StackTraceElement> stack) {
        Optional<String> line = code.lineOfApplication(stack);
        notes.write(port, callerOf(stack));
        lines.write(port, line);
        methods.write(port, code.methodsOfApplication(stack));
        threads.writes(port, stack, line.isPresent());
    }

    /** {@return as {@link CallLines#of}} An effect or a call has no connection, and comes on the thread of the application. */
    Optional<CallLine> lineOf(EdgeRequest request) {
        boolean isOnThisThread = request.peer().isEmpty() && !request.api().equals(FaultType.START);
        Optional<String> ofThread = isOnThisThread ? code.lineOfApplication(stack()) : Optional.empty();
        return ofThread.map(CallLines::hasMade).or(() -> lines.of(request));
    }

    /** {@return as {@link CallerSource#methodsOf}} Only the moments of writes name their methods. */
    List<String> methodsOf(Occurrence call) {
        if (!call.role().isWrite()) {
            return List.of();
        }
        return call.hasNode() ? methods.of(call) : code.methodsOfApplication(stack());
    }

    /** {@return as {@link CallLines#first}} */
    Optional<CallLine> firstLine() {
        return lines.first();
    }

    /** {@return the threads behind the calls} */
    CallingThreads threads() {
        return threads;
    }

    /** {@return the notes so far} */
    CallNotes notes() {
        return notes;
    }

    /** {@return the code that decides whose call it is} */
    TestCode code() {
        return code;
    }

    /** Decides by this code from now on. */
    public void use(TestCode other) {
        code = other;
    }

    /** Watches the clients of one more system. */
    void add(ClientCalls clients) {
        Map<String, Call> calls = clients.calls().stream().collect(Collectors.toMap(Call::method, call -> call));

        Set<String> watched = new HashSet<>(calls.keySet());
        watched.addAll(clients.receipts());
        removals.computeIfAbsent(
                clients,
                first -> watchCalls(watched, (method, objects) -> {
                    Optional.ofNullable(calls.get(method))
                            .ifPresent(
                                    call -> note(call, objects, clients.polls().contains(method)));
                    if (clients.receipts().contains(method)) {
                        receivers.add(Thread.currentThread());
                    }
                }));
    }

    /** @param isPoll whether the call asks for messages, as the listeners of the test do too */
    private void note(Call call, List<Object> objects, boolean isPoll) {
        Set<String> names = names(call, objects);
        if (names.isEmpty() || (call.kind() == Kind.ADMINISTRATION && !administersForApplication(names))) {
            return;
        }
        if (!call.api().isEmpty()) {
            names.add(call.api());
        }
        switch (call.kind()) {
            case RESULT -> notes.close(names);
            case ON_OWN_SOCKET -> threads.mayCallForTest(names);
            case ADMINISTRATION -> open(call.as(Kind.SINGLE), objects, names, isPoll);
            case SINGLE, BATCHED -> open(call, objects, names, isPoll);
        }
    }

    private boolean administersForApplication(Set<String> clientIds) {
        boolean isOfApplication = code.lineOfApplication(stack()).isPresent();
        if (isOfApplication) {
            foreignAdministrators.removeAll(clientIds);
        } else {
            foreignAdministrators.addAll(clientIds);
        }
        return isOfApplication;
    }

    /** {@return as {@link CallerSource#isForeignAdministrator}} */
    boolean isForeignAdministrator(String clientId) {
        return foreignAdministrators.contains(clientId);
    }

    private void open(Call call, List<Object> objects, Set<String> names, boolean isPoll) {
        List<StackTraceElement> stack = stack();
        // One overload can call another.
        if (stack.stream()
                        .map(TestStack::methodOf)
                        .filter(call.method()::equals)
                        .count()
                == 1) {
            notes.open(names, call.kind(), isPoll ? code.callerOf(stack, false) : callerOf(stack));
            lines.open(names, code.lineOfApplication(stack));
            Set<String> withSubject =
                    Stream.concat(names.stream(), subject(call, objects)).collect(Collectors.toSet());
            // A thread can stand still in its call, and other threads can overtake it meanwhile.
            threads.calls(withSubject, stack);
            if (call.kind() == Kind.SINGLE && !isPoll) {
                methods.open(withSubject, code.methodsOfApplication(stack));
            }
        }
    }

    private Stream<String> subject(Call call, List<Object> objects) {
        Stream<Object> found = call.pathToSubject().isEmpty() ? Stream.empty() : objects.stream();
        for (String getter : call.pathToSubject()) {
            found = found.flatMap(object -> read(getter, object));
        }
        return found.map(name -> name instanceof ByteBuffer bytes
                ? StandardCharsets.UTF_8.decode(bytes.duplicate()).toString()
                : name.toString());
    }

    private static List<StackTraceElement> stack() {
        return List.of(Thread.currentThread().getStackTrace());
    }

    private Caller callerOf(List<StackTraceElement> stack) {
        return code.callerOf(stack, receivers.contains(Thread.currentThread()));
    }

    private Set<String> names(Call call, List<Object> objects) {
        return Stream.concat(
                        objects.stream().filter(String.class::isInstance).limit(call.textCount()),
                        call.getters().stream()
                                .flatMap(getter -> objects.stream().flatMap(object -> read(getter, object))))
                .map(Object::toString)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Stream<Object> read(String getter, Object object) {
        try {
            return getters
                    .computeIfAbsent(
                            new Getter(object.getClass(), getter),
                            key -> ReflectionSupport.findMethod(key.type(), key.name()))
                    .map(method -> ReflectionSupport.invokeMethod(method, object))
                    .stream();
        } catch (RuntimeException | LinkageError unreadable) {
            return Stream.empty();
        }
    }

    @Override
    public void close() {
        removalOfSockets.run();
        removals.values().forEach(Runnable::run);
    }
}
