package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.znode.ZnodeChange;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Deletes the topics that are marked under {@code /admin/delete_topics}. This controller, an earlier controller or a tool may have marked
 * them.
 *
 * <p>The existing znodes are listed first, because a topic may be partly created or partly deleted. If possible, one write deletes them
 * all. The last write always deletes the topic, its configs and the mark together. This write also adds the topic's id to {@code
 * /admin/delete_topics}. Only this id makes brokers delete their logs, also brokers that were down then. As in Kafka 4, a dead broker does
 * not delay a deletion.
 */
final class TopicDeletion {

    /** Makes changes as the controller. */
    interface Writer extends BiConsumer<List<ZnodeChange>, Consumer<ZnodeStore.Written>> {}

    private static final int CHANGES_PER_WRITE = 1000;

    private final ZnodeStore tree;
    private final Set<String> underWay = new TreeSet<>();
    /** The topic ids that this controller has written, because the image may not contain them yet. */
    private final Set<Uuid> ordered = new LinkedHashSet<>();

    TopicDeletion(ZnodeStore tree) {
        this.tree = tree;
    }

    /**
     * Starts the deletion of each marked topic, unless it is already running.
     *
     * @param isEnabled {@code delete.topic.enable}; if it is off, only the marks are removed
     * @param whenChanged runs after each topic, whether it was deleted or not
     */
    void run(MetadataImage image, boolean isEnabled, Writer writer, Runnable whenChanged) {
        if (!ordered.isEmpty()) {
            image.topicDeletions().recent().forEach(ordered::remove); // or else old ids would later displace newer ones
        }
        for (String topic : image.topicsToDelete()) {
            if (underWay.add(topic)) {
                Runnable whenDone = () -> {
                    underWay.remove(topic);
                    whenChanged.run();
                };
                ZnodeChange unmark = ZnodeChange.delete(ZnodePaths.deleteTopic(topic), ZnodeChange.ANY_VERSION);
                if (isEnabled) {
                    image.topic(topic).ifPresent(known -> ordered.add(known.topicId()));
                    List<Uuid> deleted = image.topicDeletions().recentAnd(ordered);
                    ZnodeChange order = ZnodeChange.put(
                            ZnodePaths.DELETE_TOPICS, ZnodeJson.topicDeletions(deleted), ZnodeChange.ANY_VERSION);
                    list(topic, found -> delete(found, unmark, order, writer, whenDone), whenDone);
                } else {
                    writer.accept(List.of(unmark), _ -> whenDone.run());
                }
            }
        }
    }

    /** Forgets running deletions, because this broker is no longer the controller. The next controller starts them again. */
    void forget() {
        underWay.clear();
        ordered.clear();
    }

    private void delete(
            List<ZnodeChange> found, ZnodeChange unmark, ZnodeChange order, Writer writer, Runnable whenDone) {
        List<ZnodeChange> all = new ArrayList<>(found);
        all.add(unmark);
        // The id also fences leaders that do not know of the deletion. Otherwise they could change a new topic with
        // this name, because its states have the same versions.
        all.add(order);
        // The last four changes are topic, configs, mark and id. They must not be written before all partitions are
        // deleted.
        int from = 0;
        while (all.size() - from > CHANGES_PER_WRITE) {
            int to = Math.min(from + CHANGES_PER_WRITE, all.size() - 4);
            writer.accept(List.copyOf(all.subList(from, to)), _ -> {});
            from = to;
        }
        writer.accept(List.copyOf(all.subList(from, all.size())), _ -> whenDone.run());
    }

    /** Lists the changes that delete a topic, children first. */
    private void list(String topic, Consumer<List<ZnodeChange>> found, Runnable orElse) {
        String parent = ZnodePaths.partitions(topic);
        List<ZnodeChange> all = new ArrayList<>();
        tree.children(parent, partitions -> {
            if (partitions.isOk()) {
                partitions.value().forEach(number -> listPartition(parent + "/" + number, all));
            }
            // Answers come in order, so this one comes after the answers for all partitions.
            tree.get(ZnodePaths.topic(topic), topicRead -> {
                if (partitions.isOk()) {
                    all.add(ZnodeChange.delete(parent, ZnodeChange.ANY_VERSION));
                }
                if (topicRead.isOk()) {
                    all.add(ZnodeChange.delete(ZnodePaths.topic(topic), ZnodeChange.ANY_VERSION));
                }
            });
            tree.get(ZnodePaths.topicConfig(topic), configRead -> {
                if (configRead.isOk()) {
                    all.add(ZnodeChange.delete(ZnodePaths.topicConfig(topic), ZnodeChange.ANY_VERSION));
                }
                if (tree.isConnected() && underWay.contains(topic)) {
                    found.accept(all);
                } else {
                    orElse.run();
                }
            });
        });
    }

    private void listPartition(String path, List<ZnodeChange> all) {
        tree.children(path, children -> {
            if (children.isOk()) {
                children.value()
                        .forEach(name -> all.add(ZnodeChange.delete(path + "/" + name, ZnodeChange.ANY_VERSION)));
                all.add(ZnodeChange.delete(path, ZnodeChange.ANY_VERSION));
            }
        });
    }
}
