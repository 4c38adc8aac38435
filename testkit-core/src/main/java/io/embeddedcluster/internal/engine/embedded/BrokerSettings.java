package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.kafka.ZoneLayout;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The configs and the release with which each broker starts. A test can change them for the next start. A method that refuses a change throws an
 * {@link IllegalArgumentException}, and changes nothing.
 *
 * <p>Threading: any thread.
 */
final class BrokerSettings {

    private final ZoneLayout zones;
    private final BrokerConfigs atStart;
    private volatile BrokerConfigs present;
    private volatile boolean areChanged;

    BrokerSettings(ClusterPlan plan, BrokerConfigs atStart) {
        this.zones = new ZoneLayout(plan);
        this.atStart = atStart;
        this.present = atStart;
    }

    BrokerConfig of(int id) {
        return present.of(id);
    }

    synchronized void configure(int id, Map<String, String> changes) {
        put(id, changed(of(id), changes, present.byId().size()));
    }

    synchronized void upgrade(int id, String release) {
        BrokerConfig upgraded = of(id).upgradedTo(release);
        LogConfig.validate(Map.of(), upgraded);
        put(id, upgraded);
    }

    /** Prepares a further broker, which runs the release of the last broker. */
    synchronized void add(int id, Map<String, String> own, List<Integer> others) {
        BrokerConfig common =
                atStart.ofAdded().upgradedTo(of(others.getLast()).release().name());
        put(id, changed(common, zones.configOfAdded(id, own), others.size() + 1));
    }

    private BrokerConfig changed(BrokerConfig former, Map<String, String> changes, int brokerCount) {
        BrokerConfig changed = BrokerConfigs.changed(former, changes, brokerCount);
        changed.release().check(changed);
        LogConfig.validate(Map.of(), changed);
        if (hasSessionTimeout(changed) && !isSessionTimeoutSet()) {
            throw new IllegalArgumentException("brokerConfig: " + BrokerConfigs.KRAFT_SESSION_TIMEOUT + " or "
                    + BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT
                    + " (expected: a cluster that has started with this config, because otherwise its quorum ends the"
                    + " session of a dead broker before the timeout)");
        }
        return changed;
    }

    private void put(int id, BrokerConfig config) {
        present = present.with(id, config);
        areChanged = true;
    }

    boolean areChanged() {
        return areChanged;
    }

    // Reference kafka#time: the cluster notices that the process of a broker has died | when the broker's session
    // expires, after 9 s or 18 s | after 50 ms | `zookeeper.session.timeout.ms`
    /** {@return whether the test has set the session timeout of any broker for the start of the cluster} */
    boolean isSessionTimeoutSet() {
        return atStart.byId().values().stream().anyMatch(BrokerSettings::hasSessionTimeout);
    }

    private static boolean hasSessionTimeout(BrokerConfig config) {
        return config.explicit().containsKey(BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT);
    }

    /** {@return the shortest session timeout of all brokers, after which the quorum may treat a silent broker as dead} */
    Duration sessionTimeout() {
        return present.byId().values().stream()
                .map(BrokerConfig::zookeeperSessionTimeout)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** {@return the rack of each of these nodes that has one; the key is the name of the node} */
    Map<String, String> racks(List<NodeControl> brokers, List<QuorumNodeControl> quorum) {
        return zones.racks(brokers, present, quorum);
    }
}
