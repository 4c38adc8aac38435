package io.embeddedcluster.internal.explore.run.stub;

import io.embeddedcluster.internal.caller.CallWatch;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.source.TestStack;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the test's own calls to a stub. A connection that the test opens has no link. But the test can also reuse a connection of the application,
 * or its client can connect on another thread.
 *
 * <p>Threading: any thread, in the middle of a call of any client.
 */
final class CallsOfTest {

    /** A blocking socket shows its caller at each write. The other methods get a request whose text has its URL, and usually its method. */
    static final Set<String> METHODS = Set.of(
            CallWatch.SOCKET_WRITE,
            "jdk.internal.net.http.HttpClientImpl.sendAsync",
            "okhttp3.OkHttpClient.newCall",
            "org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient.execute",
            "reactor.netty.http.client.HttpClientFinalizer.uri");

    private static final Pattern SOCKET = Pattern.compile("\\bport=(\\d+),localport=(\\d+)");
    private static final Pattern PORT_OF_URL = Pattern.compile("http://[^/\\s]*:(\\d{1,5})");

    /** Most calls of the test never reach a link, so the oldest calls go. */
    private static final int MOST_CALLS = 1_000;

    private final Set<Integer> portsOfStubs = ConcurrentHashMap.newKeySet();
    private final Set<String> localPorts = new HashSet<>();
    private final Deque<String> requests = new ArrayDeque<>();

    /** For each socket and client, the ports that the test has called with it. */
    private final Map<Object, Set<Integer>> usedByTest = new WeakHashMap<>();

    private boolean isShared;

    /** A client connects to a stub at this port. */
    void addStub(int port) {
        portsOfStubs.add(port);
    }

    synchronized void beginRun() {
        localPorts.clear();
        requests.clear();
        isShared = false;
    }

    /** @param objects of the hook: a socket, or a client and its request */
    void add(String method, List<Object> objects, TestCode code) {
        if (method.equals(CallWatch.SOCKET_WRITE)) {
            addWrite(objects.get(0), code);
        } else if (objects.size() > 1) {
            addCall(method, objects.get(0), objects.get(1).toString(), code);
        }
    }

    private void addWrite(Object socket, TestCode code) {
        if (portsOfStubs.isEmpty()) {
            return;
        }
        Matcher ports = SOCKET.matcher(socket.toString());
        if (ports.find() && portsOfStubs.contains(Integer.valueOf(ports.group(1)))) {
            boolean isOfTest = SocketStack.now().isOfTest(code);
            synchronized (this) {
                noteUse(socket, Integer.parseInt(ports.group(1)), isOfTest);
                boolean unusedIsNew = isOfTest ? localPorts.add(ports.group(2)) : localPorts.remove(ports.group(2));
            }
        }
    }

    private void addCall(String method, Object client, String request, TestCode code) {
        Matcher port = PORT_OF_URL.matcher(request);
        SocketStack stack = SocketStack.now();
        // One overload can call another.
        if (port.find()
                && stack.frames().stream().skip(1).map(TestStack::methodOf).noneMatch(method::equals)) {
            addCall(client, Integer.parseInt(port.group(1)), request, stack.isOfTest(code));
        }
    }

    private synchronized void addCall(Object client, int port, String request, boolean isOfTest) {
        noteUse(client, port, isOfTest);
        if (isOfTest) {
            requests.addLast(request);
        }
        if (requests.size() > MOST_CALLS) {
            requests.removeFirst();
        }
    }

    private void noteUse(Object socketOrClient, int port, boolean isOfTest) {
        if (isOfTest) {
            usedByTest.computeIfAbsent(socketOrClient, first -> new HashSet<>()).add(port);
        } else if (portsOfStubs.contains(port)) {
            isShared |= usedByTest.getOrDefault(socketOrClient, Set.of()).contains(port);
        }
    }

    /** {@return whether the application may have called a stub over a connection of the test, in this run} */
    synchronized boolean isShared() {
        return isShared;
    }

    /** {@return whether a request to the stub at a port is the test's} Ask once for each request. */
    synchronized boolean take(int port, String peer, String method, String target) {
        Pattern url = Pattern.compile(":" + port + Pattern.quote(target) + "([ ,}]|$)");
        Optional<String> call = requests.stream()
                .filter(request ->
                        mayHaveMethod(request, method) && url.matcher(request).find())
                .findFirst();
        call.ifPresent(requests::remove);
        return call.isPresent() || localPorts.contains(peer.substring(peer.lastIndexOf(':') + 1));
    }

    /** Reactor Netty shows only the URL. */
    private static boolean mayHaveMethod(String request, String method) {
        return !request.contains(" ") || List.of(request.split("[ ,={]")).contains(method);
    }
}
