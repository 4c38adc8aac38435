package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.definitions.Declarations;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;

/** Shows, declares and deletes exchanges. */
final class ExchangeEndpoints {

    private ExchangeEndpoints() {}

    static void register(Routes routes) {
        routes.add(
                "GET",
                MEMBER,
                call -> call.list(call.hosts().stream()
                        .flatMap(host -> host.exchanges().stream().map(exchange -> entry(host, exchange)))
                        .toList()),
                "exchanges",
                "exchanges/:vhost");
        routes.add("GET", MEMBER, call -> call.show(entry(call.host(), exchange(call))), "exchanges/:vhost/:name");
        routes.add("PUT", MEMBER, ExchangeEndpoints::declare, "exchanges/:vhost/:name");
        routes.add(
                "DELETE",
                MEMBER,
                call -> call.declare(
                        new ClientMethod.DeleteExchange(exchange(call).name().name(), call.asksFor("if-unused"), false),
                        ApiResponse.DELETED),
                "exchanges/:vhost/:name");
    }

    /** {@return the exchange in a segment of the path} The default exchange has a second name there. */
    static String name(Call call, String variable) {
        return call.segment(variable).equals("amq.default") ? "" : call.segment(variable);
    }

    private static Exchange exchange(Call call) {
        return call.host().exchange(name(call, "name")).orElseThrow(ApiException::noObject);
    }

    // Reference rabbitmq#differences-of-the-management-api: An exchange lacks the field `messages_delayed`.
    private static JsonObject entry(VirtualHost host, Exchange exchange) {
        JsonObject entry = Export.exchange(exchange);
        host.policyOf(exchange).ifPresent(policy -> Json.add(entry, "policy", policy.name()));
        return entry;
    }

    private static void declare(Call call) {
        boolean exists = call.host().exchange(name(call, "name")).isPresent();
        call.declare(Declarations.exchange(call.body(), false), ApiResponse.stored(exists));
    }
}
