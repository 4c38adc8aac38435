package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;

/** The ACLs of one story. An administrator creates and deletes the same random ACLs on both servers. */
final class RandomAcls {

    /** The requests with which the user can change ACLs too. */
    static final Set<ApiKeys> CHANGING = Set.of(ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS);

    private static final int VERSION = 3;
    private static final int REQUESTS_PER_CHANGE = 12;
    private static final int ACL_COUNT = 12;
    private static final String PRINCIPAL = "User:" + FuzzedServer.USER;

    /** The names of the resources of a story, and some prefixes of them. */
    private static final Map<ResourceType, List<String>> NAMES = Map.of(
            ResourceType.TOPIC, List.of("home", "home", "both", "strict", "doomed", "none", "a", "b", "c"),
            ResourceType.GROUP, List.of("readers", "workers", "both", "none", "read"),
            ResourceType.TRANSACTIONAL_ID, List.of("one", "two", "none", "t"));

    private static final List<ResourceType> TYPES = List.of(
            ResourceType.TOPIC,
            ResourceType.TOPIC,
            ResourceType.TOPIC,
            ResourceType.GROUP,
            ResourceType.GROUP,
            ResourceType.TRANSACTIONAL_ID,
            ResourceType.CLUSTER);

    private static final List<AclOperation> OPERATIONS = List.of(
            AclOperation.READ,
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.WRITE,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE,
            AclOperation.CREATE,
            AclOperation.DELETE,
            AclOperation.ALTER,
            AclOperation.CLUSTER_ACTION,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS,
            AclOperation.IDEMPOTENT_WRITE);

    private final Dice dice;
    private final World world;
    private final List<FuzzedServer> servers;
    private final List<Acl> present = new ArrayList<>();
    private int markerCount;

    /** @param servers the connections of the administrator */
    RandomAcls(Dice dice, World world, List<FuzzedServer> servers) {
        this.dice = dice;
        this.world = world;
        this.servers = servers;
    }

    /** Creates the first ACLs, and later replaces some of them from time to time. Returns when all brokers obey the change. */
    void changeSometimes() throws IOException {
        if (!present.isEmpty() && !dice.isOneIn(REQUESTS_PER_CHANGE)) {
            return;
        }
        List<Object> filters = new ArrayList<>();
        while (present.size() > ACL_COUNT * 2 / 3) {
            filters.add(present.remove(dice.below(present.size())).asFilter());
        }
        delete(filters);
        List<Acl> added = new ArrayList<>();
        while (present.size() + added.size() < ACL_COUNT) {
            added.add(draw());
        }
        present.addAll(added);
        createAndAwait(added);
    }

    /** Most ACLs are for the user. Many allow everything for all names, so that requests get past the first check. */
    private Acl draw() {
        ResourceType type = dice.oneOf(TYPES);
        boolean allows = !dice.isOneIn(4);
        boolean isWide = allows ? dice.isOneIn(2) : dice.isOneIn(6);
        PatternType pattern =
                type == ResourceType.CLUSTER || dice.isOneIn(2) ? PatternType.LITERAL : PatternType.PREFIXED;
        String all = pattern == PatternType.LITERAL ? "*" : world.name("");
        return new Acl(
                type,
                type == ResourceType.CLUSTER ? "kafka-cluster" : isWide ? all : world.name(dice.oneOf(NAMES.get(type))),
                pattern,
                dice.isOneIn(5) ? dice.oneOf(List.of("User:*", "User:other")) : PRINCIPAL,
                dice.isOneIn(5) ? dice.oneOf(List.of("127.0.0.1", "10.0.0.1")) : "*",
                dice.isOneIn(allows ? 2 : 6) ? AclOperation.ALL : dice.oneOf(OPERATIONS),
                allows ? AclPermissionType.ALLOW : AclPermissionType.DENY);
    }

    /** Waits until all brokers know the ACLs that the user has created or deleted. */
    void awaitChanges() throws IOException {
        createAndAwait(List.of());
    }

    /** Brokers learn of changes in their order. So a broker that shows a new ACL without effect has all earlier changes. */
    private void createAndAwait(List<Acl> acls) throws IOException {
        markerCount++;
        Acl marker = new Acl(
                ResourceType.TOPIC,
                world.name("marker-" + markerCount),
                PatternType.LITERAL,
                "User:marker",
                "*",
                AclOperation.READ,
                AclPermissionType.ALLOW);
        List<Object> creations = new ArrayList<>();
        acls.forEach(acl -> creations.add(acl.asCreation()));
        creations.add(marker.asCreation());
        for (FuzzedServer server : servers) {
            requireDone(server.ask(1, new FuzzedCreateAcls(), VERSION, Map.of("creations", creations)), "results");
        }
        for (FuzzedServer server : servers) {
            Awaitility.await(world + ": both brokers show " + marker)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> shows(server, 1, marker) && shows(server, 2, marker));
        }
    }

    private static boolean shows(FuzzedServer server, int broker, Acl acl) throws IOException {
        return !FuzzedApi.each(server.ask(broker, new FuzzedDescribeAcls(), VERSION, acl.asFilter()), "resources")
                .isEmpty();
    }

    /** Deletes all ACLs. The next story waits until the brokers know this, when it creates its own ACLs. */
    void deleteAll() throws IOException {
        Acl any = new Acl(ResourceType.ANY, null, PatternType.ANY, null, null, AclOperation.ANY, AclPermissionType.ANY);
        delete(List.of(any.asFilter()));
    }

    private void delete(List<Object> filters) throws IOException {
        for (FuzzedServer server : servers) {
            requireDone(server.ask(1, new FuzzedDeleteAcls(), VERSION, Map.of("filters", filters)), "filter_results");
        }
    }

    private void requireDone(Map<String, Object> answer, String results) {
        assertThat(answer).as("%s: a change of ACLs", world).containsKey(results);
        assertThat(FuzzedApi.each(answer, results))
                .as("%s: a change of ACLs", world)
                .allMatch(result -> FuzzedApi.intOf(result, "error_code") == 0);
    }

    /** One ACL, or a filter, in which null matches everything. */
    private record Acl(
            ResourceType type,
            String name,
            PatternType pattern,
            String principal,
            String host,
            AclOperation operation,
            AclPermissionType permission) {

        Map<String, Object> asCreation() {
            return fields("resource_pattern_type", "");
        }

        Map<String, Object> asFilter() {
            return fields("pattern_type_filter", "_filter");
        }

        private Map<String, Object> fields(String patternField, String suffix) {
            Map<String, Object> fields = new HashMap<>();
            fields.put("resource_type" + suffix, type.code());
            fields.put("resource_name" + suffix, name);
            fields.put(patternField, pattern.code());
            fields.put("principal" + suffix, principal);
            fields.put("host" + suffix, host);
            fields.put("operation", operation.code());
            fields.put("permission_type", permission.code());
            return fields;
        }
    }
}
