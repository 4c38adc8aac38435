package io.embeddedcluster.redis.internal.catalog;

import static io.embeddedcluster.internal.application.UrlParts.encoded;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.internal.journal.Vocabulary;
import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.real.InstancePorts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The faults of the servers of Redis, and the state of their clients. */
final class RedisAdapter extends SystemAdapter {

    private static final Set<String> SUBSCRIBING = Vocabulary.words("subscribe psubscribe ssubscribe");

    private static final Pattern ERROR_CODE = Pattern.compile("\\berror=\"([A-Z]+) ");
    private static final int MANY_ERRORS = 10;

    private final ServerFaults faults;
    private final Operator operator;

    RedisAdapter(Operator operator, ServerFaults faults) {
        super("redis.nodes", operator.nodes(), new RedisTraffic());

        this.faults = faults;
        this.operator = operator;
    }

    @Override
    public Map<String, String> properties(Map<String, Integer> ports) {
        ServerPlan plan = operator.plan();
        Map<String, String> properties =
                operator.engine().properties(node -> LiveNodes.ADDRESS + ":" + ports.get(node.name()));
        String login = plan.password()
                .map(password -> encoded(plan.user().orElse("")) + ":" + encoded(password) + "@")
                .orElse("");
        properties.put(
                "redis.url",
                (plan.hasTls() ? "rediss://" : "redis://")
                        + login
                        + addresses(faults.nodes.get().subList(0, 1), ports));
        plan.user().ifPresent(known -> properties.put("redis.user", known));
        plan.password().ifPresent(known -> properties.put("redis.password", known));
        plan.sentinels().password().ifPresent(known -> properties.put("redis.sentinel.password", known));
        return properties;
    }

    @Override
    public Optional<Translator> translator(String node, Map<String, Integer> ports) {
        ServerPlan plan = operator.plan();
        List<ClusterNode> all = faults.nodes.get();
        boolean isSentinel = all.stream()
                .skip(plan.serverCount())
                .anyMatch(sentinel -> sentinel.name().equals(node));
        return all.size() == 1 && !plan.isCluster()
                ? Optional.empty()
                : Optional.of(new InstancePorts(otherPorts(all, ports), isSentinel));
    }

    @Override
    public boolean hasTls() {
        return operator.plan().hasTls();
    }

    @Override
    public Optional<String> presence(EdgeRequest request) {
        return Optional.of(request.peer());
    }

    @Override
    public void expire(EdgeRequest request) {
        operator.engine().endLeases(address -> request.peer().endsWith(" " + address));
    }

    @Override
    public Optional<Map<Place, List<String>>> values() {
        return operator.engine().values();
    }

    @Override
    public List<String> factsForCauses() {
        try {
            List<Operation> history =
                    operator.engine().hasHistory() ? operator.engine().history().operations() : List.of();
            return Stream.concat(repeatedErrors(history).stream(), renewedSubscription(history).stream())
                    .toList();
        } catch (IncompleteHistoryException tooLong) {
            return List.of();
        }
    }

    /** {@return a subscription that a client has made again after a message was published} */
    private static Optional<String> renewedSubscription(List<Operation> history) {
        Set<String> subscriptions = new HashSet<>();
        Set<String> beforeLastMessage = new HashSet<>();
        for (Operation operation : history) {
            if (operation.function().endsWith("publish")) {
                beforeLastMessage.addAll(subscriptions);
            } else if (SUBSCRIBING.contains(operation.function())) {
                String channels = (operation.subject() + " " + operation.detail())
                        .replaceAll("arguments=| (reply|error)=.*", "")
                        .strip();
                if (beforeLastMessage.contains(channels)) {
                    return Optional.of("a client subscribed to " + channels
                            + " anew, and Redis keeps no earlier message of a channel for it");
                }
                subscriptions.add(channels);
            }
        }
        return Optional.empty();
    }

    /** An application that repeats a refused command for ever often has an old master, or an old script. */
    private static List<String> repeatedErrors(List<Operation> history) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Operation operation : history) {
            Matcher error = ERROR_CODE.matcher(operation.detail());
            if (error.find() && CommandNames.hasKeys(operation.function().toUpperCase(Locale.ROOT))) {
                counts.merge(
                        operation.node() + " has answered "
                                + operation.function().toUpperCase(Locale.ROOT) + " with " + error.group(1),
                        1,
                        Integer::sum);
            }
        }
        return counts.entrySet().stream()
                .filter(each -> each.getValue() >= MANY_ERRORS)
                .map(each -> each.getKey() + " " + each.getValue() + " times")
                .toList();
    }

    @Override
    public List<FaultType> faultTypes() {
        return new RedisFaultTypes(this, operator, faults).all();
    }
}
