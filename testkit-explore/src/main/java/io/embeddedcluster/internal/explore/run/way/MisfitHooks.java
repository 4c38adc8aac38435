package io.embeddedcluster.internal.explore.run.way;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.explore.run.hold.WaitHooks;
import io.embeddedcluster.internal.explore.run.hook.ClientHooks;
import io.embeddedcluster.internal.explore.run.hook.Hook;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Names the hooks that an exploration needs, and that do not fit the libraries of the test. Threading: the thread of the exploration. */
final class MisfitHooks {

    private MisfitHooks() {}

    /** {@return sentences for the summary} */
    static List<String> remarks(List<ClientCalls> clients, boolean holdsTest) {
        List<Hook> needed = Stream.of(
                        clients.stream().flatMap(each -> ClientHooks.of(each).stream()),
                        Stream.of(ClientHooks.STREAMS_DEFAULT),
                        WaitHooks.ALL.stream().filter(any -> holdsTest))
                .flatMap(some -> some)
                .toList();
        return Hook.misfits(
                needed,
                Objects.requireNonNullElse(
                        Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader()));
    }
}
