package io.embeddedcluster.internal.host;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * The network of one cluster. It has a {@link Link} for each direction between two nodes, and between each node and the clients. A test
 * disturbs the network by installing rules on links. A split is such a rule.
 *
 * <p>Threading: links are looked up on any thread. Rules are installed and removed on any thread except event loops. These methods return
 * when all links have changed.
 */
public final class Fabric {

    /** Stands for all clients in the name of a link. */
    public static final String CLIENT = "client";

    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    private final Map<String, LinkLoop> loops = new ConcurrentSkipListMap<>();
    private final Consumer<Throwable> defects;
    private final Map<String, Link> links = new ConcurrentSkipListMap<>();

    /**
     * Creates a network without nodes.
     *
     * @param defects receives the exceptions that rules throw
     */
    public Fabric(Consumer<Throwable> defects) {
        this.defects = defects;
    }

    /** Adds a node. Its event loop owns the links to it. */
    public void add(NodeName node, LinkLoop loop) {
        // A late packet for an earlier node of this name may have created a link.
        forgetLinks(node.value());
        loops.put(node.value(), loop);
    }

    /** Removes the links of a node. Packets that are still on their way to it are lost. */
    public void remove(NodeName node) {
        forgetLinks(node.value());
    }

    private void forgetLinks(String node) {
        links.keySet().removeIf(name -> name.startsWith(node + "->") || name.endsWith("->" + node));
    }

    /** {@return whether a node of this name was added} */
    public boolean has(NodeName node) {
        return loops.containsKey(node.value());
    }

    /** {@return the link from one node to another} */
    public Link link(NodeName from, NodeName to) {
        return link(from.value(), to.value(), to.value());
    }

    /** {@return the link from the clients to a node} */
    public Link fromClients(NodeName to) {
        return link(CLIENT, to.value(), to.value());
    }

    /** {@return the link from a node to the clients} */
    public Link toClients(NodeName from) {
        return link(from.value(), CLIENT, from.value());
    }

    /** {@return the link from a node to an address outside the cluster} */
    public Link toOutside(NodeName from, String address) {
        return link(from.value(), address, from.value());
    }

    /** {@return the link to a node from an address outside the cluster to which the node has connected} */
    public Link fromOutside(String address, NodeName to) {
        return link(address, to.value(), to.value());
    }

    private Link link(String from, String to, String owner) {
        return links.computeIfAbsent(from + "->" + to, name -> {
            LinkLoop loop = loops.get(owner);
            if (loop == null) {
                throw new IllegalArgumentException(owner + " is not a node of this cluster");
            }
            return new Link(name, loop, defects);
        });
    }

    /** {@return all links that were used, sorted by name} */
    public List<Link> links() {
        return List.copyOf(links.values());
    }

    /**
     * Drops the data that a node has sent and that links still hold. A machine without power cannot send this data again. Threading: the event
     * loop of the node; the method does not wait.
     */
    public void dropHeldDataOf(NodeName sender) {
        for (Link link : links.values()) {
            if (link.name().startsWith(sender.value() + "->")) {
                link.owner().execute(link::dropHeldData);
            }
        }
    }

    /** Installs one rule on several links. */
    public void install(LinkRule rule, List<Link> links) {
        onEach(links, link -> link.install(rule));
    }

    /** Removes a rule from several links. They then deliver the packets that only this rule held back. */
    public void remove(LinkRule rule, List<Link> links) {
        onEach(links, link -> link.remove(rule));
    }

    /** Installs a separate rule on each link. */
    public <R extends LinkRule> void installEach(Map<Link, R> rules) {
        onEach(rules.keySet(), link -> link.install(rule(rules, link)));
    }

    /** Changes the settings of rules that are installed. The links then deliver the packets that only these rules held back. */
    public <R extends LinkRule> void changeEach(Map<Link, R> rules, Consumer<R> change) {
        onEach(rules.keySet(), link -> link.change(rule(rules, link), () -> change.accept(rule(rules, link))));
    }

    /** Removes each rule from its link. */
    public <R extends LinkRule> void removeEach(Map<Link, R> rules) {
        onEach(rules.keySet(), link -> link.remove(rule(rules, link)));
    }

    private static <R> R rule(Map<Link, R> rules, Link link) {
        return Objects.requireNonNull(rules.get(link));
    }

    private static void onEach(Collection<Link> links, Consumer<Link> change) {
        CountDownLatch done = new CountDownLatch(links.size());
        for (Link link : links) {
            link.owner().execute(() -> {
                try {
                    change.accept(link);
                } finally {
                    done.countDown();
                }
            });
        }
        if (!UninterruptibleWait.on(done, CHANGE_TIMEOUT)) {
            throw new IllegalStateException("the event loops did not change " + links.size() + " links within "
                    + CHANGE_TIMEOUT.toSeconds() + " s");
        }
    }
}
