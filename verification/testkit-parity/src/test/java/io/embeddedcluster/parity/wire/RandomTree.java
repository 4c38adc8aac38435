package io.embeddedcluster.parity.wire;

import static io.embeddedcluster.parity.wire.Requests.EPHEMERAL;
import static io.embeddedcluster.parity.wire.Requests.PERSISTENT;
import static io.embeddedcluster.parity.wire.Requests.SEQUENTIAL;
import static io.embeddedcluster.parity.wire.Requests.addWatch;
import static io.embeddedcluster.parity.wire.Requests.auth;
import static io.embeddedcluster.parity.wire.Requests.children;
import static io.embeddedcluster.parity.wire.Requests.children2;
import static io.embeddedcluster.parity.wire.Requests.closeSession;
import static io.embeddedcluster.parity.wire.Requests.countBelow;
import static io.embeddedcluster.parity.wire.Requests.createWith;
import static io.embeddedcluster.parity.wire.Requests.delete;
import static io.embeddedcluster.parity.wire.Requests.ephemerals;
import static io.embeddedcluster.parity.wire.Requests.get;
import static io.embeddedcluster.parity.wire.Requests.getAcl;
import static io.embeddedcluster.parity.wire.Requests.multi;
import static io.embeddedcluster.parity.wire.Requests.multiRead;
import static io.embeddedcluster.parity.wire.Requests.node;
import static io.embeddedcluster.parity.wire.Requests.set;
import static io.embeddedcluster.parity.wire.Requests.whoAmI;

import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A random sequence of requests. Clients create, delete and list znodes, with single requests and in transactions, some of which fail.
 * Sessions end, and another client records the order in which their znodes are deleted. Clients authenticate at random times.
 */
final class RandomTree {

    private static final int REQUESTS = 250;
    private static final int NAMES = 60;
    private static final List<String> PARENTS = List.of("/rnd", "/rnd/a", "/rnd/b");

    private final Random random;
    private final Script script;
    private WireClient writer;

    private RandomTree(long seed, Script script) {
        // Java's generator starts with similar numbers for neighbouring seeds.
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.script = script;
    }

    static Scenario of(long seed) {
        return new Scenario("random tree, seed " + seed, script -> new RandomTree(seed, script).talk());
    }

    private void talk() throws Exception {
        WireClient watcher = script.client("watcher");
        writer = script.client("writer");
        for (String parent : PARENTS) {
            writer.ask(node(parent));
        }
        watcher.ask(addWatch("/rnd", 1));
        for (int i = 0; i < REQUESTS; i++) {
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> writer.ask(change());
                case 3, 4, 5 -> writer.ask(multi(several(this::change)));
                case 6 -> writer.ask(multiRead(several(this::list)));
                case 7 -> writer.ask(ephemerals(random.nextBoolean() ? "/" : parent()));
                case 8 -> writer.ask(countBelow(parent()));
                case 9 -> writer.askBeforeProof(auth("digest", "user" + random.nextInt(6) + ":x"), guarded());
                case 10 -> newSession();
                default -> writer.ask(list());
            }
        }
        watcher.settle();
        for (String parent : PARENTS) {
            writer.ask(children2(parent));
        }
    }

    private String parent() {
        return PARENTS.get(random.nextInt(PARENTS.size()));
    }

    /** Creates more znodes than it deletes, so that the hash tables of names grow. */
    private ZkRequest change() {
        String path = parent() + "/n" + random.nextInt(NAMES);
        return switch (random.nextInt(6)) {
            case 0, 1 -> node(path, "", PERSISTENT);
            case 2, 3 -> node(path, "", EPHEMERAL);
            case 4 -> node(parent() + "/s-", "", SEQUENTIAL);
            default -> delete(path);
        };
    }

    private ZkRequest list() {
        return random.nextBoolean() ? children(parent()) : get(parent());
    }

    private ZkRequest[] several(Drawn drawn) {
        return Stream.generate(drawn::next).limit(1 + random.nextInt(8)).toArray(ZkRequest[]::new);
    }

    /** Returns requests that write a znode and then read it. Only clients with an identity of the writer may read this znode. */
    private ZkRequest[] guarded() {
        String path = parent() + "/g" + random.nextInt(NAMES);
        return new ZkRequest[] {
            createWith(path, new Acl(1, "auth", ""), new Acl(30, "world", "anyone")),
            set(path, "x"),
            get(path),
            getAcl(path),
            whoAmI()
        };
    }

    private void newSession() throws Exception {
        writer.ask(ephemerals("/"));
        writer.ask(closeSession());
        writer = script.client("writer");
    }

    private interface Drawn {

        ZkRequest next();
    }
}
