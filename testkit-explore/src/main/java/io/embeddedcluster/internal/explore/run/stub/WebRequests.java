package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.http.HttpCall;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Learns the request with which a test calls its application over HTTP. Threading: any thread, in the middle of a call of any client. */
public final class WebRequests implements AutoCloseable {
    private static final int MOST_BYTES = 300;
    private static final String PATH = "(?<path>/[^\\s?,}]*)";
    private static final String METHOD = "(?<method>[A-Z]{3,7})";

    /** The first line on a socket, and the texts of a request of the JDK's client and of OkHttp. */
    private static final List<Pattern> FORMS = Stream.of(
                    METHOD + " " + PATH + "\\S* HTTP/",
                    "https?://[^/]+" + PATH + "\\S* " + METHOD + "$",
                    "Request\\{method=" + METHOD + ", url=https?://[^/]+" + PATH)
            .map(Pattern::compile)
            .toList();

    private final Thread test = Thread.currentThread();
    private final Runnable removal;
    private Optional<String> first = Optional.empty();

    /** Begins to watch the present thread. */
    public WebRequests(LoadedAgent agent, TestCode code) {
        removal = agent.watchCalls(CallsOfTest.METHODS, (method, objects) -> {
            if (Thread.currentThread().equals(test) && objects.size() > 1) {
                first = first.or(() -> nameOf(objects.get(1))
                        .filter(any -> code.callerOf(LoadedAgent.stackOfHookedMethod(), false) == Caller.TEST));
            }
        });
    }

    /** {@return the method and the path of a request, such as {@code POST /orders/#/items}} */
    static Optional<String> nameOf(Object request) {
        String text = request instanceof byte[] bytes
                ? new String(bytes, 0, Math.min(bytes.length, MOST_BYTES), StandardCharsets.ISO_8859_1)
                : request.toString();
        return FORMS.stream()
                .map(form -> form.matcher(text))
                .filter(Matcher::lookingAt)
                .findFirst()
                .map(parts -> parts.group("method") + " " + HttpCall.route(parts.group("path")));
    }

    /** {@return the first request since {@link #forget}} Only the thread of the test may ask. */
    public Optional<String> first() {
        return first;
    }

    /** The next call of the test begins. */
    public void forget() {
        first = Optional.empty();
    }

    @Override
    public void close() {
        removal.run();
    }
}
