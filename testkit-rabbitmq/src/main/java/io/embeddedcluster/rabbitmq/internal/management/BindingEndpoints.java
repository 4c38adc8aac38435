package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.definitions.Declarations;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import io.embeddedcluster.rabbitmq.internal.topology.Binding;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Shows, adds and removes bindings. A binding has no name, so its path ends with a key that follows from its routing key and its arguments. */
final class BindingEndpoints {

    private static final String TO_QUEUE = "bindings/:vhost/e/:source/q/:queue";
    private static final String TO_EXCHANGE = "bindings/:vhost/e/:source/e/:exchange";

    private BindingEndpoints() {}

    static void register(Routes routes) {
        routes.add(
                "GET",
                MEMBER,
                call -> call.list(selected(call).map(BindingEndpoints::entry).toList()),
                "bindings",
                "bindings/:vhost",
                TO_QUEUE,
                TO_EXCHANGE,
                "queues/:vhost/:queue/bindings",
                "exchanges/:vhost/:source/bindings/source",
                "exchanges/:vhost/:exchange/bindings/destination");
        routes.add("POST", MEMBER, BindingEndpoints::add, TO_QUEUE, TO_EXCHANGE);
        routes.add("GET", MEMBER, call -> call.show(entry(named(call))), TO_QUEUE + "/:key", TO_EXCHANGE + "/:key");
        routes.add("DELETE", MEMBER, BindingEndpoints::remove, TO_QUEUE + "/:key", TO_EXCHANGE + "/:key");
    }

    private static Optional<Resource> destination(Call call) {
        return call.variable("queue")
                .map(name -> Resource.queue(call.host().name(), name))
                .or(() -> call.variable("exchange")
                        .map(name -> Resource.exchange(call.host().name(), ExchangeEndpoints.name(call, "exchange"))));
    }

    /** {@return the bindings that match the path, with the bindings of the default exchange} */
    private static Stream<Binding> selected(Call call) {
        Optional<String> source = call.variable("source").map(name -> ExchangeEndpoints.name(call, "source"));
        Optional<Resource> destination = destination(call);
        return call.hosts().stream()
                .flatMap(host -> Stream.concat(
                        host.queues().stream()
                                .map(queue -> new Binding(
                                        "", queue.name(), queue.name().name(), Table.EMPTY)),
                        host.bindings().stream()))
                .filter(binding -> source.map(binding.source()::equals).orElse(true)
                        && destination.map(binding.destination()::equals).orElse(true))
                .sorted(Comparator.comparing(Binding::source)
                        .thenComparing(binding -> binding.destination().name())
                        .thenComparing(Binding::key));
    }

    /** RabbitMQ also finds a binding without arguments by its plain routing key. */
    private static Binding named(Call call) {
        String wanted = call.segment("key");
        return selected(call)
                .filter(binding -> wanted.equals(key(binding.key(), binding.arguments()))
                        || (binding.arguments().fields().isEmpty() && wanted.equals(binding.key())))
                .findFirst()
                .orElseThrow(ApiException::noObject);
    }

    private static JsonObject entry(Binding binding) {
        return Json.add(Export.binding(binding), "properties_key", key(binding.key(), binding.arguments()));
    }

    // Reference rabbitmq#differences-of-the-management-api: The `properties_key` of a binding with arguments has a
    // different hash than in RabbitMQ.
    /** The part for the arguments is a hash, which differs from RabbitMQ's hash. */
    private static String key(String routingKey, Table arguments) {
        if (arguments.fields().isEmpty()) {
            return routingKey.isEmpty() ? "~" : encode(routingKey);
        }
        return encode(routingKey) + "~"
                + Integer.toUnsignedString(
                        new Table(new TreeMap<>(arguments.fields())).shown().hashCode(), Character.MAX_RADIX);
    }

    private static String encode(String text) {
        // Latin-1 has one character for each byte, so a key need not be UTF-8. Unlike Java, RabbitMQ escapes the
        // asterisk.
        return URLEncoder.encode(new String(Text.bytes(text), StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                .replace("*", "%2A");
    }

    private static void add(Call call) {
        Resource destination = destination(call).orElseThrow();
        ClientMethod.Bind method = Declarations.binding(call.body()
                .with("source", ExchangeEndpoints.name(call, "source"))
                .with("destination", destination.name())
                .with("destination_type", destination.isQueue() ? "queue" : "exchange"));
        String location = encode(destination.name()) + "/"
                + encode(key(method.key(), method.arguments())).replace("%7E", "~");
        call.declare(method, new ApiResponse(ApiResponse.CREATED, Optional.empty(), Map.of("Location", location)));
    }

    private static void remove(Call call) {
        Binding binding = named(call);
        call.declare(
                new ClientMethod.Bind(
                        binding.destination().isQueue() ? MethodId.QUEUE_UNBIND : MethodId.EXCHANGE_UNBIND,
                        binding.destination().name(),
                        binding.source(),
                        binding.key(),
                        false,
                        binding.arguments()),
                ApiResponse.DELETED);
    }
}
