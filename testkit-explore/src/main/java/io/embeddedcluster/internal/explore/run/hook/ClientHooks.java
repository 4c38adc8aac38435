package io.embeddedcluster.internal.explore.run.hook;

import static io.embeddedcluster.internal.caller.CallWatch.SOCKET_READ;
import static io.embeddedcluster.internal.caller.CallWatch.SOCKET_WRITE;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.explore.run.worker.StreamsDefault;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists all parts of a system's clients that its {@link ClientCalls} name. */
public final class ClientHooks {

    /** Each run needs this hook, with or without the agent. */
    public static final Hook STREAMS_DEFAULT = new Hook(
            StreamsDefault.TYPE,
            StreamsDefault.FIELD,
            "cannot give each run empty local stores",
            type -> Stream.of(type.getDeclaredFields())
                    .anyMatch(field -> field.getName().equals(StreamsDefault.FIELD)));

    private static final String CALLER = "must guess whether the test or the application makes these calls";
    private static final String RECEIPT =
            "may take the sends of a consumer for input of the test, which gets no faults";
    private static final String POLL = "cannot prolong this wait of the test";
    private static final String STALL = "cannot keep a stalled thread from its read timeout";

    private static final String LATE_INPUT = "cannot let the input of the test come late";

    private ClientHooks() {}

    /** {@return the hooks} */
    public static List<Hook> of(ClientCalls clients) {
        return Stream.of(
                        Stream.of(Hook.in(SOCKET_WRITE, CALLER), Hook.in(SOCKET_READ, STALL)),
                        clients.calls().stream().map(call -> Hook.in(call.method(), lossWithout(call))),
                        clients.calls().stream().flatMap(call -> getters(call, clients)),
                        clients.receipts().stream().map(method -> Hook.in(method, RECEIPT)),
                        clients.polls().stream().map(method -> Hook.in(method, POLL)))
                .flatMap(some -> some)
                .toList();
    }

    private static String lossWithout(Call call) {
        return call.kind() == ClientCalls.Kind.ON_OWN_SOCKET ? LATE_INPUT : CALLER;
    }

    /** Two versions of a client can spell a getter with and without "get", so one of these spellings must fit. */
    private static Stream<Hook> getters(Call call, ClientCalls clients) {
        Hook hook = Hook.in(call.method(), lossWithout(call));
        return call.getters().stream()
                .collect(Collectors.groupingBy(
                        getter -> getter.replaceFirst("^get", "").toLowerCase(Locale.ROOT)))
                .values()
                .stream()
                .map(spellings -> new Hook(
                        hook.type(),
                        hook.part() + " with the getter " + spellings.get(0),
                        hook.loss(),
                        type -> readableTypes(type, clients).anyMatch(each -> hasGetter(each, spellings))));
    }

    /** One method can take the interface of JMS, and another method the client's own class. So the parameters of all hooked methods count. */
    private static Stream<Class<?>> readableTypes(Class<?> type, ClientCalls clients) {
        String prefix = type.getName() + ".";
        return Stream.concat(
                Stream.of(type),
                clients.calls().stream()
                        .filter(call -> call.method().startsWith(prefix))
                        .flatMap(call -> Hook.overloads(type, call.method().substring(prefix.length())))
                        .flatMap(method -> Stream.of(method.getParameterTypes())));
    }

    private static boolean hasGetter(Class<?> type, Collection<String> spellings) {
        return Stream.concat(
                        Stream.of(type.getMethods()),
                        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                                .flatMap(each -> Stream.of(each.getDeclaredMethods())))
                .anyMatch(method -> method.getParameterCount() == 0 && spellings.contains(method.getName()));
    }
}
