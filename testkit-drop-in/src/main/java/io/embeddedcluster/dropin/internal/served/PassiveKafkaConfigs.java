package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The configs that our brokers lack, and that change no answer of a real broker. */
final class PassiveKafkaConfigs {
    /** Threads, buffers, metrics, and the traffic between the servers. */
    private static final Pattern OF_PROCESS = Pattern.compile(
            "num\\.(\\S*\\.threads\\S*|replica\\.fetchers)|background\\.threads|queued\\.max\\..*"
                    + "|(replica\\.|controller\\.)?socket\\.(\\w+\\.buffer\\.bytes|timeout\\.ms|listen\\..*)"
                    + "|log\\.cleaner\\.(threads|dedupe\\..*|io\\..*)|\\S*\\.load\\.buffer\\.size|metadata\\.log\\..*"
                    + "|(kafka\\.)?metrics?\\..*|confluent\\.(metrics|support|telemetry|reporters|license|balancer)\\b.*"
                    + "|zookeeper\\.(connection\\.timeout|sync\\.time)\\.ms|controlled\\.shutdown\\.(max\\.retries|retry\\..*)"
                    + "|reserved\\.broker\\.max\\.id|broker\\.id\\.generation\\.enable|security\\.inter\\.broker\\.protocol"
                    + "|\\S*\\.purgatory\\.purge\\.interval\\.requests|(group\\.coordinator|remote\\.log\\.reader)\\.threads|auto\\.include\\.jmx\\.reporter"
                    + "|log\\.flush\\.(start\\.)?offset\\.checkpoint\\.interval\\.ms|log\\.dir\\.failure\\.timeout\\.ms|metadata\\.max\\.(idle|retention)\\..*"
                    + "|broker\\.heartbeat\\.interval\\.ms|initial\\.broker\\.registration\\.timeout\\.ms|early\\.start\\.listeners"
                    + "|socket\\.connection\\.setup\\..*|zookeeper\\.max\\.in\\.flight\\.requests|sasl\\.mechanism\\.(inter\\.broker|controller)\\.protocol"
                    + "|(alter\\.log\\.dirs\\.)?replication\\.quota\\.window\\..*|(group|share)\\.coordinator\\.append\\.linger\\.ms");

    /**
     * These configs change no answer only with some values, so the pattern is for {@code name=value}. Below 2.8, the protocol between the brokers takes
     * topic ids and further features away from clients. Since 0.11, all releases have one format of records, and our brokers convert no older format.
     */
    private static final Pattern WITH_VALUES = Pattern.compile(
            "inter\\.broker\\.protocol\\.version=(2\\.8|[34]\\.\\d)(\\.\\d+)?(-IV\\d)?"
                    + "|log\\.message\\.format\\.version=(0\\.11\\.0|[1-4]\\.\\d)(\\.\\d+)*(-IV\\d)?"
                    + "|log\\.message\\.downconversion\\.enable=(true|false)|offsets\\.commit\\.required\\.acks=-1|offsets\\.topic\\.compression\\.codec=0"
                    + "|(remote\\.log\\.storage\\.system\\.enable|zookeeper\\.(set\\.acl|ssl\\.client\\.enable|metadata\\.migration\\.enable))=false"
                    + "|(max\\.connection(s|s\\.per\\.ip|\\.creation\\.rate))=2147483647|log\\.message\\.timestamp\\.difference\\.max\\.ms=9223372036854775807");

    private static final Map<String, String> FIRST_RELEASES =
            Map.of("inter.broker.protocol.version", "2.8", "log.message.format.version", "0.11.0");

    /** A real broker does not know the settings of clients, of topics and of Spring, and only logs them. */
    private static final Pattern OF_OTHERS = Pattern.compile(
            "(spring|producer|consumer)\\.(?!id\\.).*|(key|value)\\.(de)?serializer|schema\\.registry\\..*"
                    + "|bootstrap\\.servers|(client|group|group\\.instance|transactional|application)\\.id|security\\.protocol"
                    + "|acks|retries|batch\\.size|buffer\\.memory|enable\\.(idempotence|auto\\.commit)|isolation\\.level"
                    + "|auto\\.(offset\\.reset|commit\\.interval\\.ms)|allow\\.auto\\.create\\.topics|processing\\.guarantee"
                    + "|max\\.(poll\\..*|block\\.ms|request\\.size|in\\.flight\\..*|partition\\.fetch\\.bytes|message\\.bytes)"
                    + "|(session|delivery|transaction|default\\.api)\\.timeout\\.ms|(retry|reconnect)\\.backoff\\..*"
                    + "|(linger|heartbeat\\.interval|metadata\\.max\\.age|fetch\\.max\\.wait)\\.ms|fetch\\.min\\.bytes"
                    + "|group\\.protocol|partition\\.assignment\\.strategy|cleanup\\.policy|(retention|segment)\\.(ms|bytes)|replication\\.factor");

    private PassiveKafkaConfigs() {}

    /** {@return the values that a config may have, if the testkit takes only some releases for it} */
    static Optional<String> expectedRelease(String name) {
        return Optional.ofNullable(FIRST_RELEASES.get(name))
                .map(first -> first + " or newer, because an older release changes what clients see");
    }

    static boolean have(String name, String value) {
        return BrokerConfig.definition(name).isEmpty()
                && (OF_PROCESS.matcher(name).matches()
                        || OF_OTHERS.matcher(name).matches()
                        || WITH_VALUES.matcher(name + "=" + value.strip()).matches());
    }
}
