package io.embeddedcluster.parity.fuzz;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Random requests from one seed. Our brokers and the real ones get them in the same order. Each story has its own topics, so that stories
 * do not depend on each other.
 */
final class Story {

    private final long seed;
    private final List<FuzzedApi> apis;
    private final FuzzedServer ours;
    private final FuzzedServer real;
    private final Dice dice;
    private final World world;
    private final Settling settling;
    private @Nullable RandomUser user;

    Story(long seed, List<FuzzedApi> apis, FuzzedServer ours, FuzzedServer real) {
        this.seed = seed;
        this.apis = apis;
        this.ours = ours;
        this.real = real;
        this.dice = new Dice(seed);
        this.world = new World(seed);
        this.settling = new Settling(world, ours, real);
    }

    /**
     * Lets a user with random ACLs send the random requests. The story still prepares and awaits everything as an administrator.
     *
     * @param onOurs the connections of the user to our brokers
     * @param onReal the connections of the user to the real brokers
     */
    Story sentByUser(FuzzedServer onOurs, FuzzedServer onReal) {
        user = new RandomUser(onOurs, onReal, new RandomAcls(dice, world, List.of(ours, real)));
        return this;
    }

    /** Sends this many requests. */
    void tell(int requests, Consumer<Exchange> compared) throws IOException {
        begin();
        try {
            if (apis.stream().anyMatch(api -> api.key() == ApiKeys.SHARE_FETCH)) {
                loadSharePartition(script(compared));
            }
            for (int number = 1; number <= requests; number++) {
                Set<String> before = Set.copyOf(world.topics().keySet());
                if (user != null) {
                    user.acls().changeSometimes();
                }
                Exchange exchange = exchange(number);
                compared.accept(exchange);
                if (ShareDeliveryApis.KEYS.contains(exchange.key())
                        && !exchange.differences().isEmpty()) {
                    return; // the servers now have different locks, so most later answers would differ too
                }
                if (user != null && RandomAcls.CHANGING.contains(exchange.key())) {
                    user.acls().awaitChanges();
                }
                if (!before.equals(world.topics().keySet())) {
                    settling.awaitTopics();
                }
                if (TransactionApis.ENDING.contains(exchange.key())) {
                    settling.awaitTransactions();
                }
                if (GroupApis.CHANGING.contains(exchange.key())) {
                    compareExpiry(exchange, compared);
                }
                if (FuzzedProduce.isForFollowers(exchange.request(), world)) {
                    settling.awaitReplicas();
                }
                settling.awaitSharePartitions(exchange);
            }
        } finally {
            cleanUp();
        }
    }

    /** Sends the requests of a script instead of random ones. */
    void follow(ThrowingConsumer<ShareScript> script, Consumer<Exchange> compared) throws Throwable {
        begin();
        try {
            script.accept(script(compared));
        } finally {
            cleanUp();
        }
    }

    private ShareScript script(Consumer<Exchange> compared) {
        return new ShareScript(world, settling, (number, api, broker, request) -> {
            Scene scene = new Scene(dice, world, broker, api.key().latestVersion(false), request);
            Exchange exchange = exchange(number, api, scene, ours, real);
            compared.accept(exchange);
            settling.awaitSharePartitions(exchange);
            return exchange;
        });
    }

    /** Kafka's leader reads the state of a share-partition in the background, and that can take longer than a random fetch waits. */
    private void loadSharePartition(ShareScript script) throws IOException {
        script.fill(1);
        script.fetch("first", 0).contains(ShareScript.acquired(0, 0, 1));
        script.acknowledge("first", -1, ShareScript.batch(0, 0, ShareScript.ACCEPT));
    }

    private void begin() throws IOException {
        World.PLACED.forEach((name, replicas) -> world.created(world.name(name), null));
        for (FuzzedServer server : List.of(ours, real)) {
            server.ask(1, new FuzzedCreateTopics(), 7, FuzzedCreateTopics.placed(world));
        }
        settling.awaitTopics();
        settling.awaitReplicas();
    }

    /**
     * Compares expired offsets separately, because random requests rarely commit an offset as a member of a stable group and read it after
     * its expiry.
     */
    private void compareExpiry(Exchange change, Consumer<Exchange> compared) throws IOException {
        int number = change.number();
        Object group = change.request().get("group_id");
        if (group != null) {
            settling.awaitExpiry(); // The change may have left a group that the next check deletes.
            for (Map<String, Object> commit : ExpiringOffsets.commits(world, group)) {
                Scene committing = new Scene(dice, world, 1, ExpiringOffsets.COMMIT_WITH_RETENTION, commit);
                compared.accept(exchange(number, GroupApis.offsetCommit(), committing));
            }
        }
        settling.awaitExpiry();
        Scene reading = new Scene(dice, world, 1, ExpiringOffsets.FETCH_OF_GROUPS, ExpiringOffsets.fetchAll(world));
        compared.accept(exchange(number, GroupApis.offsetFetch(), reading));
    }

    private Exchange exchange(int number) throws IOException {
        FuzzedApi api = dice.oneOf(apis);
        int oldest = api.key().oldestVersion();
        short version = (short) (oldest + dice.below(api.key().latestVersion(false) - oldest + 1));
        int broker = api.broker(dice);
        Scene scene = new Scene(dice, world, broker, version, new LinkedHashMap<>());
        Messages.draw(api.key().messageType.requestSchemas()[version], api, scene);
        return exchange(number, api, scene);
    }

    private Exchange exchange(int number, FuzzedApi api, Scene scene) throws IOException {
        return exchange(number, api, scene, user == null ? ours : user.onOurs(), user == null ? real : user.onReal());
    }

    private Exchange exchange(int number, FuzzedApi api, Scene scene, FuzzedServer ourSide, FuzzedServer realSide)
            throws IOException {
        int broker = scene.broker();
        short version = scene.version();
        Map<String, Object> request = scene.request();

        ourSide.send(broker, api, version, request);
        realSide.send(broker, api, version, request);
        Map<String, Object> ourAnswer = ourSide.receive(broker, api, version, request);
        Map<String, Object> realAnswer = realSide.receive(broker, api, version, request);
        if (!realAnswer.containsKey("connection")) {
            api.learn(scene, realAnswer);
            api.normalise(realAnswer, world);
        }
        if (!ourAnswer.containsKey("connection")) {
            api.normalise(ourAnswer, world);
        }
        return new Exchange(seed, number, broker, api.key(), version, request, ourAnswer, realAnswer);
    }

    private void cleanUp() throws IOException {
        if (user != null) {
            user.acls().deleteAll();
        }
        for (int broker = 1; broker <= 2; broker++) {
            for (Alias session : world.sessions(broker).keySet()) {
                for (FuzzedServer server : List.of(ours, real)) {
                    server.ask(broker, new FuzzedFetch(), 7, FuzzedFetch.closing(session));
                }
            }
        }
        for (FuzzedServer server : List.of(ours, real)) {
            Map<String, Object> metadata =
                    server.ask(1, new FuzzedMetadata(), Settling.METADATA_WITH_IDS, FuzzedMetadata.ofAll());
            List<Object> topics = FuzzedApi.each(metadata, "topics").stream()
                    .map(topic -> topic.get("name"))
                    .filter(world::isOfThisStory)
                    .toList();
            server.ask(1, new FuzzedDeleteTopics(), 5, Map.of("topic_names", topics, "timeout_ms", 10_000));
        }
        List.copyOf(world.topics().keySet()).forEach(world::deleted);
        settling.awaitTopics();
    }

    /** The sender of the random requests, if the brokers check rights. */
    private record RandomUser(FuzzedServer onOurs, FuzzedServer onReal, RandomAcls acls) {}
}
