package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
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
                    + "|reserved\\.broker\\.max\\.id|broker\\.id\\.generation\\.enable|security\\.inter\\.broker\\.protocol");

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

    static boolean have(String name) {
        return BrokerConfig.definition(name).isEmpty()
                && (OF_PROCESS.matcher(name).matches()
                        || OF_OTHERS.matcher(name).matches());
    }
}
