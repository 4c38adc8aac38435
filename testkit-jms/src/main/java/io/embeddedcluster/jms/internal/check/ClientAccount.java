package io.embeddedcluster.jms.internal.check;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueEvent.Answer;
import io.embeddedcluster.internal.queue.Recent;
import io.embeddedcluster.jms.internal.wire.Send;
import io.embeddedcluster.jms.internal.wire.Traffic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Joins the sends that the relay sees on one connection with the messages that the broker stores. A message without a {@code JMSMessageID} belongs to one of
 * the sends that wait for their answers at this time. So it counts as confirmed only when all of these sends are confirmed.
 *
 * <p>Threading: any thread.
 */
final class ClientAccount implements Traffic {

    /** A stored message that belongs to one of the sends with these numbers. */
    private record Claim(long firstNumber, long lastNumber, Receipt answer) {}

    private final PlainRecording operations;
    private final Consumer<String> whenConfirmed;
    private final Map<Integer, ClientAccount> byPort;
    private final Recent<String, Send> byMessageId = new Recent<>();
    private final NavigableSet<Long> waitingNumbers = new TreeSet<>();
    private final Deque<Claim> claims = new ArrayDeque<>();
    private volatile String name;
    private long sendCount;
    private long lastFailedNumber;

    /** The sends without an id and without an answer that the broker has not stored yet. */
    private long unaskedCount;

    ClientAccount(
            String address,
            PlainRecording operations,
            Map<Integer, ClientAccount> byPort,
            Consumer<String> whenConfirmed) {
        this.whenConfirmed = whenConfirmed;
        this.name = address;
        this.operations = operations;
        this.byPort = byPort;
    }

    String name() {
        return name;
    }

    @Override
    public PlainRecording operations() {
        return operations;
    }

    @Override
    public void opened(String addressAtBroker) {
        byPort.put(Integer.valueOf(addressAtBroker.substring(addressAtBroker.lastIndexOf(':') + 1)), this);
    }

    @Override
    public void named(String clientId) {
        name = clientId;
    }

    @Override
    public void sent(Send send) {
        note(send);
        send.whenSettled(() -> {
            if (send.answer() == Answer.SENT) {
                whenConfirmed.accept(send.messageId());
            }
        });
    }

    private synchronized void note(Send send) {
        if (!send.messageId().isEmpty()) {
            byMessageId.put(send.messageId(), send);
        } else if (send.answer() == Answer.UNASKED) {
            unaskedCount++;
        }
        if (send.answer() == Answer.WAITING) {
            long number = ++sendCount;
            waitingNumbers.add(number);
            send.whenSettled(() -> settled(number, send.answer()));
        }
    }

    private synchronized void settled(long number, Answer answer) {
        waitingNumbers.remove(number);
        if (answer != Answer.SENT) {
            lastFailedNumber = Math.max(lastFailedNumber, number);
        }
        while (!claims.isEmpty() && waitingNumbers.floor(claims.element().lastNumber()) == null) {
            Claim claim = claims.remove();
            claim.answer().settle(lastFailedNumber < claim.firstNumber() ? Answer.SENT : Answer.LOST);
        }
    }

    /** No later send waits, so no later message counts as confirmed. */
    @Override
    public synchronized void unreadable() {
        unaskedCount = Long.MAX_VALUE;
    }

    /** {@return the answer to the send of a message that the broker stores now} */
    synchronized Receipt answerFor(String messageId) {
        Receipt answer = new Receipt(Answer.WAITING);
        Optional<Send> known = byMessageId.get(messageId);
        if (known.isPresent()) {
            known.get().whenSettled(() -> answer.settle(known.get().answer()));
        } else if (unaskedCount > 0 || waitingNumbers.isEmpty()) {
            unaskedCount = Math.max(0, unaskedCount - 1);
            answer.settle(Answer.UNASKED);
        } else {
            claims.add(new Claim(waitingNumbers.first(), waitingNumbers.last(), answer));
        }
        return answer;
    }
}
