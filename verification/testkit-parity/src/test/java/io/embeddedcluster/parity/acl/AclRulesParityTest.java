package io.embeddedcluster.parity.acl;

import static io.embeddedcluster.parity.acl.GuardedServer.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Our broker and a real one store, find and delete the same ACLs, and derive the same rights from them. Both brokers allow everything that
 * no ACL is about.
 */
@Timeout(180)
@Tag("comparison")
class AclRulesParityTest {

    private static final List<String> USERS = List.of("ann", "bob");
    private static final int ROUNDS = 20;
    private static final String VALID =
            "resourceType:2,resourceName:a,resourcePatternType:3,principal:'User:ann',host:'*',operation:3,permissionType:3";
    private static final String EVERY_ACL =
            "resourceTypeFilter:1,resourceNameFilter:null,patternTypeFilter:1,principalFilter:null,hostFilter:null,operation:1,permissionType:1";

    private static GuardedServer real;
    private static GuardedServer ours;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        real = GuardedServer.real(directory, USERS, true);
        ours = GuardedServer.ours(USERS, true);
        // A real broker refuses the first requests for a producer id, until it has got ids from the controller.
        GuardedServer.await(
                "the broker has producer ids",
                () -> real.ask(ADMIN, ApiKeys.INIT_PRODUCER_ID, 4, "transactionalId:null")
                        .contains("NONE"));
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            ours.close();
        } finally {
            real.close();
        }
    }

    @AfterEach
    void deleteAllAcls() throws Exception {
        compare(ADMIN, ApiKeys.DELETE_ACLS, 3, "filters:[{" + EVERY_ACL + "}]");
    }

    private static String compare(String user, ApiKeys api, int version, String fields) throws Exception {
        String expected = real.ask(user, api, version, fields);
        assertThat(ours.ask(user, api, version, fields))
                .as("%s sends %s %s", user, api, fields)
                .isEqualTo(expected);
        if ((api == ApiKeys.CREATE_ACLS && expected.contains("NONE"))
                || (api == ApiKeys.DELETE_ACLS && expected.contains("principal"))) {
            real.catchUp();
        }
        return expected;
    }

    @Test
    void randomAclsGiveTheSameRights() throws Exception {
        Draws draws = new Draws(new Random(1));
        StringBuilder answers = new StringBuilder();
        for (int round = 0; round < ROUNDS; round++) {
            compare(ADMIN, ApiKeys.CREATE_ACLS, 1 + round % 3, "creations:" + several(6, draws::acl));
            for (String user : USERS) {
                answers.append(
                        compare(
                                user,
                                ApiKeys.METADATA,
                                10,
                                "topics:[{name:a},{name:ab},{name:abc},{name:b},{name:c}],"
                                        + "allowAutoTopicCreation:false,includeTopicAuthorizedOperations:true,includeClusterAuthorizedOperations:true"));
                answers.append(compare(user, ApiKeys.INIT_PRODUCER_ID, 4, "transactionalId:null"));
            }
            for (int i = 0; i < 5; i++) {
                compare(ADMIN, ApiKeys.DESCRIBE_ACLS, 1 + round % 3, draws.filter());
            }
            compare(ADMIN, ApiKeys.DELETE_ACLS, 1 + round % 3, "filters:" + several(3, draws::filter));
            compare(ADMIN, ApiKeys.DESCRIBE_ACLS, 3, EVERY_ACL);
        }
        assertThat(answers)
                .contains(
                        "TOPIC_AUTHORIZATION_FAILED",
                        "CLUSTER_AUTHORIZATION_FAILED",
                        "{error_code=NONE}",
                        "operations=3576");
    }

    private static String several(int count, Supplier<String> fields) {
        return Stream.generate(fields).limit(count).collect(Collectors.joining("},{", "[{", "}]"));
    }

    /** A later field in the text of a request replaces an earlier field with the same name. */
    @Test
    void unusualAclsAreStoredOrRefusedOneByOne() throws Exception {
        compare(
                ADMIN,
                ApiKeys.CREATE_ACLS,
                3,
                "creations:"
                        + each(
                                VALID,
                                Stream.of(
                                        "resourceName:a",
                                        "resourceName:a",
                                        "resourceName:''",
                                        "resourceName:'*',resourcePatternType:4",
                                        "resourceName:'a b/ü'",
                                        "resourceType:4",
                                        "resourceType:6",
                                        "resourceType:7",
                                        "resourceType:8",
                                        "resourceType:4,resourceName:kafka-cluster,resourcePatternType:4",
                                        "resourceType:4,resourceName:'*'",
                                        "resourcePatternType:5",
                                        "principal:ann",
                                        "principal:''",
                                        "principal:'Group:ann'",
                                        "principal:'User:'",
                                        "principal:':'",
                                        "operation:15",
                                        "operation:16",
                                        "permissionType:4")));
        compare(ADMIN, ApiKeys.DESCRIBE_ACLS, 3, EVERY_ACL);
    }

    private static String each(String common, Stream<String> changes) {
        return changes.map(fields -> common + "," + fields).collect(Collectors.joining("},{", "[{", "}]"));
    }

    @Test
    void theSameHostsMatchAClient() throws Exception {
        List<String> hosts = List.of(
                "",
                "localhost",
                "127.0.0.1",
                "127.0.0.2",
                "127.0.0.0/8",
                "127.9.9.9/8",
                "127.0.0.1/32",
                "127.0.0.0/31",
                "127.0.0.0/32",
                "127.0.0.2/31",
                "0.0.0.0/0",
                "10.0.0.0/8",
                "127.0.0.0/33",
                "127.0.0.256/8",
                "127.0.0/8",
                "127.0.0.0/",
                "a/b",
                "::1/128",
                "::/0",
                "2001:db8::/32",
                "2001:db8::/129",
                "1:2:3/8");
        compare(
                ADMIN,
                ApiKeys.CREATE_ACLS,
                3,
                "creations:"
                        + each(
                                VALID,
                                IntStream.range(0, hosts.size())
                                        .mapToObj(i -> "resourceName:t" + i + ",host:'" + hosts.get(i) + "'")));
        compare(
                "ann",
                ApiKeys.METADATA,
                10,
                "allowAutoTopicCreation:false,topics:"
                        + each("name:t", IntStream.range(0, hosts.size()).mapToObj(i -> "name:t" + i)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resourceType:0",
                "resourceType:1",
                "resourcePatternType:0",
                "resourcePatternType:1",
                "resourcePatternType:2",
                "operation:0",
                "operation:1",
                "permissionType:0",
                "permissionType:1"
            })
    void anAclWithTheCodeOfAFilterSpoilsTheWholeRequest(String fields) throws Exception {
        compare(ADMIN, ApiKeys.CREATE_ACLS, 3, "creations:" + each(VALID, Stream.of("resourceName:b", fields)));
        compare(ADMIN, ApiKeys.DESCRIBE_ACLS, 3, EVERY_ACL);
    }

    @Test
    void unusualFiltersHaveTheSameEffect() throws Exception {
        compare(ADMIN, ApiKeys.CREATE_ACLS, 3, "creations:[{" + VALID + "}]");
        for (String fields : List.of(
                "resourceTypeFilter:0",
                "resourceTypeFilter:8",
                "patternTypeFilter:0",
                "patternTypeFilter:5",
                "operation:0",
                "operation:16",
                "permissionType:0",
                "permissionType:4",
                "resourceNameFilter:''",
                "principalFilter:ann",
                "hostFilter:''")) {
            compare(ADMIN, ApiKeys.DESCRIBE_ACLS, 3, EVERY_ACL + "," + fields);
            compare(
                    ADMIN,
                    ApiKeys.DELETE_ACLS,
                    3,
                    "filters:" + each(EVERY_ACL, Stream.of(fields, "hostFilter:absent")));
        }
        compare(
                ADMIN,
                ApiKeys.DELETE_ACLS,
                3,
                "filters:" + each(EVERY_ACL, Stream.of("operation:16", "operation:3", "operation:1")));
    }

    /** This test is here because a real broker needs seconds to start. */
    @Test
    void scramCredentialsAreAlteredAndDescribedInTheSameWay() throws Exception {
        String valid = "mechanism:1,iterations:4096,salt:s,saltedPassword:p";
        String describe =
                "users:[{name:a},{name:b},{name:c},{name:d},{name:e},{name:f},{name:g},{name:h},{name:i},{name:j},{name:k},{name:k}]";
        for (String request : List.of(
                "upsertions:"
                        + each(
                                valid,
                                Stream.of(
                                        "name:a",
                                        "name:b,mechanism:2,iterations:16384",
                                        "name:''",
                                        "name:c,iterations:4095",
                                        "name:d,iterations:16385",
                                        "name:e,mechanism:0",
                                        "name:f,mechanism:3",
                                        "name:g,salt:''",
                                        "name:h,saltedPassword:''",
                                        "name:i",
                                        "name:i,mechanism:2",
                                        "name:j,iterations:1",
                                        "name:j",
                                        "name:k")),
                "upsertions:"
                        + each(
                                valid,
                                Stream.of(
                                        "name:a,mechanism:2",
                                        "name:b,mechanism:2,iterations:5000",
                                        "name:c",
                                        "name:c,iterations:1")),
                "deletions:"
                        + each(
                                "mechanism:1",
                                Stream.of("name:a", "name:b", "name:c", "name:''", "name:e,mechanism:0", "name:k"))
                        + ",upsertions:" + each(valid, Stream.of("name:c", "name:k")),
                "deletions:" + each("mechanism:2", Stream.of("name:a", "name:b", "name:b")))) {
            compare(ADMIN, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, request);
            real.catchUp();
            assertThat(compare(ADMIN, ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, describe))
                    .contains("iterations=");
        }
    }

    /** Uses the brokers of this class too. */
    @ParameterizedTest
    @MethodSource("io.embeddedcluster.parity.acl.StreamsStory#all")
    void streamsGroupsAnswerAlike(StreamsStory story) throws Exception {
        story.compare(ours, real);
    }

    /** Uses the brokers of this class, because a real broker starts slowly. */
    @Nested
    class Quotas extends QuotaComparisons {

        Quotas() {
            super(real, ours);
        }
    }

    /** Few values, so that ACLs, filters and requests often concern one another. The numbers are the codes of the protocol. */
    private record Draws(Random random) {

        String acl() {
            String resource = random.nextInt(4) == 0
                    ? "resourceType:4,resourceName:kafka-cluster,resourcePatternType:3"
                    : "resourceType:" + oneOf("2 2 2 3") + ",resourceName:" + oneOf("a ab abc b '*'")
                            + ",resourcePatternType:" + oneOf("3 4");
            return resource + ",principal:" + oneOf("'User:ann' 'User:bob' 'User:*' 'Group:ann'")
                    + ",host:" + oneOf("'*' '*' 127.0.0.1 10.0.0.1")
                    + ",operation:" + oneOf("2 2 3 4 4 4 5 6 7 8 9 10 11 12")
                    + ",permissionType:" + oneOf("2 3 3");
        }

        String filter() {
            return "resourceTypeFilter:" + oneOf("1 1 2 4") + ",resourceNameFilter:" + oneOf("null null a abc '*'")
                    + ",patternTypeFilter:" + oneOf("1 2 2 3 4") + ",principalFilter:"
                    + oneOf("null null 'User:ann' 'User:*'")
                    + ",hostFilter:" + oneOf("null null '*' 127.0.0.1") + ",operation:" + oneOf("1 1 1 2 4")
                    + ",permissionType:" + oneOf("1 1 2 3");
        }

        private String oneOf(String words) {
            String[] all = words.split(" ", -1);
            return all[random.nextInt(all.length)];
        }
    }
}
