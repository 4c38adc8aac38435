package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.function.Consumer;

/** A channel without a socket, for the management API and for the start of a cluster. So they meet the same rules and errors as any client. */
public final class DirectClient implements ChannelOwner {

    private final Host host;
    private final Login login;
    private final Channel channel;
    private Consumer<ServerMethod> answers = answer -> {};

    /** Opens the channel. */
    public DirectClient(Broker broker, String user, String virtualHost, boolean isTrusted) {
        this.host = broker.node().host();
        this.login = new Login(broker.node().ids().next(), user, virtualHost, "management", isTrusted);
        this.channel = new Channel(broker, this, 1);
        channel.accept(new Request(new ClientMethod.Plain(MethodId.CHANNEL_OPEN)));
    }

    /**
     * Serves a request.
     *
     * @param receiver gets all methods of the server until the next call, each in a task of its own. An error is a {@link ServerMethod.Close}, and ends the channel
     */
    public void send(Request request, Consumer<ServerMethod> receiver) {
        answers = answer -> host.execute(() -> receiver.accept(answer));
        channel.accept(request);
    }

    /** Ends the channel, and gives its unacknowledged messages back. */
    public void close() {
        channel.abort();
    }

    @Override
    public Login login() {
        return login;
    }

    @Override
    public boolean wantsCancellations() {
        return false;
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void inOrder(Runnable step) {
        step.run();
    }

    @Override
    public void answer(Request request, Runnable step) {
        step.run();
    }

    @Override
    public void push(String queue, Runnable step) {
        step.run();
    }

    @Override
    public void write(int number, ServerMethod method) {
        answers.accept(method);
    }

    @Override
    public void finished(Request request) {}

    @Override
    public void willOwnQueue() {
        throw ReplyCode.PRECONDITION_FAILED.because("an exclusive queue needs a connection");
    }

    @Override
    public void fail(AmqpException error, int methodCode) {
        channel.abort();
        answers.accept(new ServerMethod.Close(MethodId.CONNECTION_CLOSE, error, methodCode));
    }

    @Override
    public void ended(int number) {}
}
