package io.embeddedcluster.jms.internal.artemis;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.JsonUtil;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.ClusterConnectionConfiguration;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.CoreAddressConfiguration;
import org.apache.activemq.artemis.core.config.ha.DistributedLockManagerConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicationBackupPolicyConfiguration;
import org.apache.activemq.artemis.core.config.ha.ReplicationPrimaryPolicyConfiguration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.json.JsonArray;

/**
 * The configuration of a broker. It is that of a broker from {@code artemis create}, with small files and a fast detection of failures
 * between the brokers. The user's settings are broker properties.
 */
final class ArtemisConfiguration {

    static final String ACCEPTOR = "artemis";
    private static final String DEAD_LETTERS = "DLQ";
    private static final String EXPIRED = "ExpiryQueue";

    // Reference jms#differences-from-production: ports | often one for each protocol | one for all protocols
    private static final String ACCEPTOR_ADDRESS =
            "tcp://127.0.0.1:0?protocols=CORE,AMQP,STOMP,OPENWIRE;useEpoll=false;useKQueue=false;remotingThreads=3;quietPeriod=0;"
                    + "amqpDuplicateDetection=true;supportAdvisory=false;suppressInternalManagementObjects=false";

    // Reference jms#what-is-not-supported: The testkit does not support networks of brokers, bridges, MQTT or TLS.
    /** The properties that would open a path beside the links, or move the data out of the folder. */
    private static final Pattern OF_THE_TESTKIT = Pattern.compile(
            "(?i)name|.*Directory|brokerInstance|persistenceEnabled|journalType|securityEnabled|JMX.*|networkCheck.*|(HAPolicy|store|cluster"
                    + "|connector|bridge|federation|discoveryGroup|broadcastGroup)\\w*Configurations?\\b.*|AMQPConnection.*|lockCoordinator.*"
                    + "|acceptorConfigurations(?!\\.artemis\\.(extraP|p)arams\\.(?!host$|port$|ssl|protocols$)).*");

    /**
     * The share of the heap in which Artemis keeps messages. Artemis's own default is 50 %. Further messages are paged to the disk.
     * The config {@code globalMaxSize} sets another size.
     */
    @Limit("JMS")
    private static final int MEMORY_PERCENT = 25;

    // Reference jms#differences-from-production: the size of one journal file of Artemis | 10 MiB | 1 MiB
    private static final int JOURNAL_FILE_BYTES = 1 << 20;

    /** The node ends a silent connection to the partner much earlier, in cluster time. */
    private static final long PARTNER_TIME_TO_LIVE_MILLIS = Duration.ofDays(1).toMillis();

    private static final long PARTNER_PING_MILLIS = 500;
    private static final long PARTNER_CALL_MILLIS = 5_000;
    private static final long PARTNER_RETRY_MILLIS = 100;

    private ArtemisConfiguration() {}

    /**
     * Returns a new configuration.
     *
     * @throws IllegalArgumentException if a setting cannot act
     */
    static Configuration of(BrokerSpec spec, Path folder) throws Exception {
        ConfigurationImpl configuration = new ConfigurationImpl();
        // Reference jms#differences-from-production: when Artemis syncs its journal to the disk | before it confirms a
        // message | never, because no fault loses what a broker has written
        // Reference jms#differences-from-production: when Artemis writes to its journal | in batches, every 3.3 ms | at
        // once
        // Reference jms#differences-from-production: when Artemis blocks producers for lack of disk space | when the
        // disk is 90 % full | never
        // Reference jms#differences-from-production: the critical analyzer of Artemis | can halt the JVM | is turned
        // off
        // Reference jms#differences-from-production: authorization, JMX, the web console | as configured | off
        configuration.setBrokerInstance(folder.toFile());
        configuration
                .setName(spec.name())
                .setSecurityEnabled(!spec.logins().isEmpty())
                .setJMXManagementEnabled(false)
                .setCriticalAnalyzer(false)
                .setConfigurationFileRefreshPeriod(-1)
                .setMaxDiskUsage(-1)
                // The test has the same heap.
                .setGlobalMaxSize(Runtime.getRuntime().maxMemory() / 100 * MEMORY_PERCENT)
                .setJournalType(JournalType.NIO)
                // Only a power loss could show a missing sync. The broker still writes before it answers.
                .setJournalDatasync(false)
                // The buffer only saves syncs.
                .setJournalBufferTimeout_NIO(0)
                .setJournalFileSize(JOURNAL_FILE_BYTES)
                .setJournalPoolFiles(2)
                .addAcceptorConfiguration(ACCEPTOR, ACCEPTOR_ADDRESS)
                .addAddressSetting(
                        "#",
                        new AddressSettings()
                                .setDeadLetterAddress(SimpleString.of(DEAD_LETTERS))
                                .setExpiryAddress(SimpleString.of(EXPIRED)));
        List.of(DEAD_LETTERS, EXPIRED).forEach(name -> configuration.addQueueConfiguration(queue(name)));
        if (spec.pair().isPresent()) {
            replicate(configuration, spec.advertisedPort(), spec.pair().get());
        }
        apply(spec.settings(), configuration);
        spec.queues().forEach(name -> configuration.addQueueConfiguration(queue(name)));
        spec.topics()
                .forEach(name -> configuration.addAddressConfiguration(
                        new CoreAddressConfiguration().setName(name).addRoutingType(RoutingType.MULTICAST)));
        return configuration;
    }

    private static QueueConfiguration queue(String name) {
        return QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST).setDurable(true);
    }

    private static void replicate(Configuration configuration, int ownPort, BrokerSpec.Pair pair) throws Exception {
        configuration
                .addConnectorConfiguration("own", "tcp://127.0.0.1:" + ownPort)
                .addConnectorConfiguration("partner", "tcp://127.0.0.1:" + pair.partnerAdvertisedPort())
                .addClusterConfiguration(new ClusterConnectionConfiguration()
                        .setName("pair")
                        .setConnectorName("own")
                        .setStaticConnectors(List.of("partner"))
                        .setConnectionTTL(PARTNER_TIME_TO_LIVE_MILLIS)
                        .setClientFailureCheckPeriod(PARTNER_PING_MILLIS)
                        .setCallTimeout(PARTNER_CALL_MILLIS)
                        .setRetryInterval(PARTNER_RETRY_MILLIS))
                .setConnectionTtlCheckInterval(PARTNER_PING_MILLIS);
        DistributedLockManagerConfiguration lock = new DistributedLockManagerConfiguration(
                LinkedLock.class.getName(), Map.of(LinkedLock.PARTNER, String.valueOf(pair.partnerAdvertisedPort())));
        if (pair.isPrimary()) {
            ReplicationPrimaryPolicyConfiguration primary = ReplicationPrimaryPolicyConfiguration.withDefault()
                    .setDistributedManagerConfiguration(lock)
                    .setMaxSavedReplicatedJournalsSize(0);
            primary.setRetryReplicationWait(PARTNER_RETRY_MILLIS);

            configuration.setHAPolicyConfiguration(primary);
        } else {
            configuration.setHAPolicyConfiguration(ReplicationBackupPolicyConfiguration.withDefault()
                    .setDistributedManagerConfiguration(lock)
                    .setMaxSavedReplicatedJournalsSize(0)
                    .setRetryReplicationWait(PARTNER_RETRY_MILLIS));
        }
    }

    private static void apply(Map<String, String> settings, ConfigurationImpl configuration) throws Exception {
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            if (OF_THE_TESTKIT.matcher(setting.getKey()).matches()) {
                throw new IllegalArgumentException(
                        setting + " (expected: a property that the testkit does not need for itself)");
            }
            if (setting.getValue().equals("DROP") && !StepPlugin.SEES_DROPS) {
                throw new IllegalArgumentException(
                        setting + " (expected: Artemis 2.56 or newer, which tells the checks what it drops)");
            }
        }
        if (settings.isEmpty()) {
            return;
        }
        Properties properties = new ConfigurationImpl.InsertionOrderedProperties();
        settings.forEach(properties::put);
        configuration.parsePrefixedProperties(configuration, "test", properties, null);
        // The library throws nothing for a wrong property, and notes it in its status.
        JsonArray errors = JsonUtil.readJsonObject(configuration.getStatus())
                .getJsonObject("properties")
                .getJsonObject("test")
                .getJsonArray("errors");
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(errors.getJsonObject(0).getString("value")
                    + " (expected: a broker property of Artemis, such as addressSettings.#.maxDeliveryAttempts=3): "
                    + errors.getJsonObject(0).getString("reason"));
        }
    }
}
