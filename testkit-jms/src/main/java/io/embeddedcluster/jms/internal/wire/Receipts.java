package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Follows the messages of one connection until their receipts have left or are lost. */
final class Receipts {

    private record Transaction(List<Send> sends, Set<RequestSubject> subjects) {}

    private final Traffic traffic;
    private final Set<Send> waiting = new LinkedHashSet<>();
    private final Map<Object, Transaction> transactions = new LinkedHashMap<>();
    private boolean areLost;

    Receipts(Traffic traffic) {
        this.traffic = traffic;
    }

    /** Gives the end of a transaction the subjects of its work. */
    void describe(Request request) {
        Transaction work = transactions.get(request.transaction);
        if (work != null && request.kind != RequestKind.SEND && request.kind != RequestKind.ACKNOWLEDGE) {
            request.subjects.addAll(work.subjects());
        }
    }

    /** The broker is about to get a request. */
    void passes(Request request) {
        if (request.kind == RequestKind.SEND) {
            sends(request);
        }
        if (request.transaction == null || request.kind == RequestKind.PREPARE) {
            return;
        }
        Transaction work = transactions.computeIfAbsent(
                request.transaction, first -> new Transaction(new ArrayList<>(), new TreeSet<>()));
        if (request.kind == RequestKind.COMMIT || request.kind == RequestKind.ROLLBACK) {
            transactions.remove(request.transaction);
            request.sends.addAll(work.sends());
            if (request.kind == RequestKind.ROLLBACK) {
                refused(request);
            } else if (!request.wantsAnswer) {
                settle(request, Answer.UNASKED);
            }
        } else {
            work.sends().addAll(request.sends);
            work.subjects().addAll(request.subjects);
        }
    }

    private void sends(Request request) {
        Send send = new Send(request.destination(), request.messageId);
        request.sends.add(send);
        if (!request.wantsAnswer && request.transaction == null) {
            send.settle(Answer.UNASKED);
        } else if (areLost) {
            send.settle(Answer.LOST);
        } else {
            waiting.add(send);
        }
        traffic.sent(send);
    }

    void refused(Request request) {
        request.sends.forEach(Send::refuse);
        request.sends.forEach(waiting::remove);
    }

    /** The answer to a request has left. */
    void answered(Request request) {
        if (request.transaction == null || request.kind == RequestKind.COMMIT) {
            settle(request, Answer.SENT);
        }
    }

    private void settle(Request request, Answer fate) {
        request.sends.forEach(send -> send.settle(fate));
        request.sends.forEach(waiting::remove);
    }

    /** No further answer reaches the client, or the relay cannot tell. */
    void loseAll() {
        areLost = true;
        waiting.forEach(send -> send.settle(Answer.LOST));
        waiting.clear();
    }
}
