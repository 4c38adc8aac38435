package io.embeddedcluster.rabbitmq.internal.management;

import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.ADMINISTRATOR;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.MEMBER;
import static io.embeddedcluster.rabbitmq.internal.management.Caller.Right.POLICYMAKER;

import com.google.gson.JsonObject;
import io.embeddedcluster.rabbitmq.internal.definitions.Declarations;
import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.definitions.Policies;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Policy;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import java.util.List;
import java.util.Optional;

/** Policies, operator policies and parameters. */
final class PolicyEndpoints {

    private PolicyEndpoints() {}

    static void register(Routes routes) {
        registerPolicies(routes, "policies", POLICYMAKER, false);
        registerPolicies(routes, "operator-policies", ADMINISTRATOR, true);
        routes.add(
                "GET",
                POLICYMAKER,
                call -> call.list(
                        call.hosts().stream().flatMap(Export::parameters).toList()),
                "parameters");
        routes.add(
                "GET", POLICYMAKER, call -> call.list(Export.globalParameters(call.topology())), "global-parameters");
        routes.add(
                "GET",
                POLICYMAKER,
                call -> call.showNamed(Export.globalParameters(call.topology())),
                "global-parameters/:name");
        routes.add(
                "PUT",
                POLICYMAKER,
                call -> call.change(
                        List.of(Declarations.globalParameter(call.body())),
                        ApiResponse.stored(hasGlobalParameter(call))),
                "global-parameters/:name");
        routes.add("DELETE", POLICYMAKER, PolicyEndpoints::deleteGlobalParameter, "global-parameters/:name");
    }

    private static void registerPolicies(Routes routes, String kind, Caller.Right right, boolean areOfOperator) {
        routes.add("GET", MEMBER, call -> call.list(entries(call, areOfOperator)), kind, kind + "/:vhost");
        routes.add("GET", right, call -> call.showNamed(entries(call, areOfOperator)), kind + "/:vhost/:name");
        routes.add("PUT", right, call -> put(call, areOfOperator), kind + "/:vhost/:name");
        routes.add(
                "DELETE",
                right,
                call -> call.change(
                        List.of(new Change.RemovePolicy(
                                call.host().name(), named(call, areOfOperator).orElseThrow(ApiException::noObject))),
                        ApiResponse.DELETED),
                kind + "/:vhost/:name");
    }

    private static List<JsonObject> entries(Call call, boolean areOfOperator) {
        return call.hosts().stream()
                .flatMap(host -> Export.policies(host, areOfOperator))
                .toList();
    }

    private static Optional<Policy> named(Call call, boolean isOfOperator) {
        return call.host().policies().stream()
                .filter(policy ->
                        policy.isOfOperator() == isOfOperator && policy.name().equals(call.segment("name")))
                .findFirst();
    }

    private static void put(Call call, boolean isOfOperator) {
        call.change(
                List.of(new Change.PutPolicy(
                        call.host().name(), Policies.read(call.body(), isOfOperator, call.node.config()))),
                ApiResponse.stored(named(call, isOfOperator).isPresent()));
    }

    private static boolean hasGlobalParameter(Call call) {
        return call.topology().globalParameters().get(call.segment("name")).isPresent();
    }

    private static void deleteGlobalParameter(Call call) {
        if (!hasGlobalParameter(call)) {
            throw ApiException.noObject();
        }
        call.change(
                List.of(new Change.SetGlobalParameter(call.segment("name"), new FieldValue.None())),
                ApiResponse.DELETED);
    }
}
