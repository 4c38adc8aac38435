package io.embeddedcluster.parity.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.config.OtherBrokerConfigs;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the names of our broker configs with the definitions in the jars of Kafka 3.9 and 4.4. */
class BrokerConfigParityTest {

    /** Kafka has these as features, as configs of its authorizer or of running brokers, or had them before 3.9. One config stands for a plugin. */
    private static final String BESIDE_DEFINITIONS =
            "(transaction|share|streams|eligible\\.leader\\.replicas)\\.version|super\\.users|allow\\.everyone\\.if\\.no\\.acl\\.found"
                    + "|.*\\.replication\\.throttled\\.rate|replica\\.alter\\.log\\.dirs\\.io\\..*|client\\.telemetry\\.enable"
                    + "|(advertised\\.)?(port|host\\.name)|zookeeper\\.sync\\.time\\.ms|quota\\.(producer|consumer)\\.default";

    /** The type of each config of Kafka. */
    private static final Map<String, String> TYPES = new TreeMap<>();

    @BeforeAll
    static void readKafkasDefinitions() throws Exception {
        for (String home : List.of("kafka39.home", "embeddedcluster.kafka.home")) {
            List<URL> jars = new ArrayList<>();
            try (DirectoryStream<Path> libs = Files.newDirectoryStream(Path.of(System.getProperty(home), "libs"))) {
                for (Path jar : libs) {
                    jars.add(jar.toUri().toURL());
                }
            }
            try (URLClassLoader kafka =
                    new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Object definitions = kafka.loadClass("kafka.server.KafkaConfig")
                        .getMethod("configDef")
                        .invoke(null);
                for (Map.Entry<?, ?> key : ((Map<?, ?>)
                                definitions.getClass().getMethod("configKeys").invoke(definitions))
                        .entrySet()) {
                    TYPES.put(
                            key.getKey().toString(),
                            key.getValue()
                                    .getClass()
                                    .getField("type")
                                    .get(key.getValue())
                                    .toString());
                }
            }
        }
    }

    private static Set<String> ourNames() {
        Set<String> names = new TreeSet<>(Set.of(BrokerConfigs.KRAFT_SESSION_TIMEOUT));
        BrokerConfig.DEFAULTS.entries().forEach(entry -> names.add(entry.name()));
        OtherBrokerConfigs.all().forEach(entry -> names.add(entry.name()));
        return names;
    }

    @Test
    void noConfigOfKafkaIsUnknown() {
        assertThat(TYPES).containsKeys("num.io.threads", "zookeeper.connect", "cordoned.log.dirs");
        assertThat(ourNames()).containsAll(TYPES.keySet());
    }

    @Test
    void eachOfOurNamesIsKafkas() {
        assertThat(ourNames())
                .filteredOn(name -> !name.matches(BESIDE_DEFINITIONS))
                .isSubsetOf(TYPES.keySet());
    }

    @Test
    void numberOrSwitchWithoutAnEffectHasKafkasType() {
        for (OtherBrokerConfigs.Entry entry : OtherBrokerConfigs.all()) {
            if (entry instanceof OtherBrokerConfigs.WithoutEffect accepted && TYPES.containsKey(entry.name())) {
                assertThat(accepted.definition().type().name())
                        .as(entry.name())
                        .isEqualTo(TYPES.get(entry.name()).replaceFirst("LIST|CLASS|PASSWORD", "STRING"));
            }
        }
    }
}
