package io.embeddedcluster.linearizability;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.linearizability.Subject.Choices;
import io.embeddedcluster.linearizability.Subject.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Clients whose calls begin, take effect and end in a random order. The history is linearizable unless a result is falsified. */
final class SimulatedClients {

    final CallHistory history;

    private final Subject subject;
    private final Choices choices;
    private final Client[] clients;
    private final Map<Object, Object> states = new HashMap<>();

    private static final class Client {
        Request request;
        int index;
        Object result;
    }

    /** Creates clients that write the values from 0 to {@code valueCount - 1}, and then begin again with 0. */
    SimulatedClients(Subject subject, long seed, int clientCount, int keyCount, int valueCount) {
        SplittableRandom random = new SplittableRandom(seed);
        AtomicInteger written = new AtomicInteger();
        this.subject = subject;
        this.history = subject.history();
        this.choices = new Choices(
                random,
                keyCount,
                () -> written.incrementAndGet() % valueCount,
                () -> Math.max(0, written.get() - random.nextInt(4)) % valueCount);
        this.clients = new Client[clientCount];
    }

    /**
     * Makes calls. Some calls may remain open.
     *
     * @param unknownShare the share of calls that get no answer; half of them take effect
     * @param falseShare the share of results that are replaced with random ones
     * @param requests learns each request, in the order of the history
     */
    void run(int callCount, double unknownShare, double falseShare, Consumer<Request> requests) {
        for (int begun = 0; begun <= callCount; ) {
            int number = choices.random().nextInt(clients.length);
            Client client = clients[number];
            if (client == null) {
                if (begun++ < callCount) {
                    clients[number] = begin(number, requests);
                }
            } else if (chance(unknownShare / 2)) {
                clients[number] = null;
            } else if (client.result == null) {
                Object state = states.getOrDefault(client.request.key(), subject.initial);
                client.result = client.request.result().apply(state);
                states.put(client.request.key(), client.request.next().apply(state));
            } else {
                end(client.index, chance(falseShare) ? falsified(client.result) : client.result);
                clients[number] = null;
            }
        }
    }

    private Client begin(int number, Consumer<Request> requests) {
        Client client = new Client();
        client.request = subject.request(choices, number);
        client.index = history.recorder.begin(client.request.key(), client.request.operation());
        requests.accept(client.request);
        return client;
    }

    private void end(int index, Object result) {
        boolean isRefused = subject == Subject.LOCK && result.equals(false);
        history.recorder.end(index, isRefused ? Outcome.FAIL : Outcome.OK, result);
    }

    private Object falsified(Object result) {
        if (result instanceof Boolean answer) {
            return !answer;
        }
        return result.equals(Call.NO_RESULT) ? result : subject.anyResult(choices);
    }

    private boolean chance(double share) {
        return choices.random().nextDouble() < share;
    }
}
