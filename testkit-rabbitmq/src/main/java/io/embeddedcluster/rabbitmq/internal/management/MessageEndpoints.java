package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;

import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.definitions.Fields;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import java.util.ArrayList;
import java.util.List;

/** Publishes a message, and gets messages, on a channel of the caller. */
final class MessageEndpoints {

    private static final List<String> ACK_MODES =
            List.of("ack_requeue_true", "ack_requeue_false", "reject_requeue_true", "reject_requeue_false");

    private MessageEndpoints() {}

    static void register(Routes routes) {
        routes.add("POST", MEMBER, MessageEndpoints::publish, "exchanges/:vhost/:name/publish");
        routes.add("POST", MEMBER, MessageEndpoints::get, "queues/:vhost/:name/get");
    }

    /** An administrator sees each virtual host, but needs a permission to open a channel in it. */
    static void requireLogin(Call call) {
        if (!call.caller().hasPermission(call.host())) {
            throw ApiException.notAuthorised("Access refused.");
        }
    }

    private static void publish(Call call) {
        String exchange = ExchangeEndpoints.name(call, "name");
        if (call.namedHost().flatMap(host -> host.exchange(exchange)).isEmpty()) {
            throw ApiException.notFound("exchange_not_found");
        }
        Fields body = call.body();
        body.require("routing_key", "properties", "payload", "payload_encoding");
        requireLogin(call);
        Content content = MessageJson.read(body, call.node.config().maxMessageBytes());
        Request publish =
                new Request(new ClientMethod.Publish(exchange, body.shortText("routing_key"), true, false), content);
        call.send(
                new Request(new ClientMethod.SelectConfirms(false)),
                selected -> call.send(publish, answer -> {
                    if (answer instanceof ServerMethod.Close refusal) {
                        throw ApiException.badRequest(refusal.error().code().number() + " "
                                + refusal.error().text());
                    } else if (answer instanceof ServerMethod.Confirm confirm && !confirm.isPositive()) {
                        throw ApiException.badRequest("rejected Unable to publish message. Check queue limits.");
                    }
                    call.show(Json.object("routed", !(answer instanceof ServerMethod.Return)));
                }));
    }

    private static void get(Call call) {
        if (call.namedHost().flatMap(host -> host.queue(call.segment("name"))).isEmpty()) {
            throw ApiException.notFound("queue_not_found");
        }
        Fields body = call.body();
        body.require("ackmode", "count", "encoding");
        requireLogin(call);
        if (!ACK_MODES.contains(body.text("ackmode"))) {
            throw ApiException.badRequest("Invalid ackmode value: " + body.text("ackmode") + ". Valid values are: "
                    + String.join(", ", ACK_MODES));
        } else if (!List.of("auto", "base64").contains(body.text("encoding"))) {
            throw ApiException.badRequest("Unsupported encoding. Please use auto or base64.");
        }
        new Gets(
                        call,
                        body.text("ackmode"),
                        body.whole("count", 0, 0, Integer.MAX_VALUE),
                        body.text("encoding").equals("auto"),
                        (int) body.whole("truncate", Integer.MAX_VALUE, 0, Integer.MAX_VALUE),
                        new ArrayList<>())
                .next();
    }

    /** Takes messages one after the other, and gives them back at the end if the mode says so. */
    private record Gets(
            Call call, String mode, long count, boolean prefersText, int mostBytes, List<ServerMethod.GetOk> taken) {

        private boolean isNoAck() {
            return mode.equals("ack_requeue_false");
        }

        void next() {
            if (taken.size() == count) {
                end();
                return;
            }
            call.send(new Request(new ClientMethod.Get(call.segment("name"), isNoAck())), answer -> {
                if (answer instanceof ServerMethod.GetOk message) {
                    taken.add(message);
                    next();
                } else if (answer instanceof ServerMethod.Close refusal && taken.isEmpty()) {
                    throw refused(refusal.error());
                } else {
                    end();
                }
            });
        }

        private static ApiException refused(AmqpException error) {
            return switch (error.code()) {
                case NOT_FOUND -> ApiException.notFound(error.text());
                case ACCESS_REFUSED -> ApiException.notAuthorised(error.text());
                default -> ApiException.badRequest(error.text());
            };
        }

        private void end() {
            if (!isNoAck()) {
                MethodId method = mode.startsWith("ack") ? MethodId.NACK : MethodId.REJECT;
                taken.forEach(message -> call.send(
                        new Request(new ClientMethod.Settle(method, message.tag(), false, mode.endsWith("true"))),
                        answer -> {}));
            }
            call.show(taken.stream()
                    .map(message -> MessageJson.write(message, prefersText, mostBytes))
                    .toList());
        }
    }
}
