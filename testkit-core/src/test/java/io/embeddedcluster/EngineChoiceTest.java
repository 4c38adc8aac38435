package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fixture.LimitedProvider;
import io.embeddedcluster.internal.engine.Builders;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The builder, the defaults of the run and the system properties select the engine and its settings, in this order. */
@Isolated("it sets system properties")
class EngineChoiceTest {

    private static final String ENGINE = "embeddedcluster.engine";

    private static final String LIMITED = "limited";

    @AfterEach
    void clearProperties() {
        System.clearProperty(ENGINE);
        System.clearProperty(LimitedProvider.BROKERS);
    }

    private static void assertLimited(ClusterBuilder builder, int brokers) {
        try (Cluster cluster = builder.start()) {
            assertThatThrownBy(cluster::clusterId).hasMessageContaining("is not supported by engine limited");
            assertThat(cluster.brokers()).hasSize(brokers);
        }
    }

    @Test
    void builderSelectsTheEngine() {
        assertLimited(Cluster.builder().engine(LIMITED), 1);
    }

    @Test
    void systemPropertiesSelectTheEngineAndItsSettings() {
        System.setProperty(ENGINE, LIMITED);
        System.setProperty(LimitedProvider.BROKERS, "2");
        assertLimited(Cluster.builder(), 2);
    }

    @Test
    void defaultSettingsHavePriorityOverSystemProperties() {
        System.setProperty(ENGINE, "unknown");
        System.setProperty(LimitedProvider.BROKERS, "2");
        assertLimited(
                Builders.withDefaultSettings(Cluster.builder(), Map.of(ENGINE, LIMITED, LimitedProvider.BROKERS, "3")),
                3);
    }

    @Test
    void builderHasPriorityOverDefaultSettings() {
        assertLimited(Builders.withDefaultSettings(Cluster.builder().engine(LIMITED), Map.of(ENGINE, "unknown")), 1);
    }

    @Test
    void unknownEngineIsRefusedWithTheMostSimilarNameFirst() {
        assertRefused(Cluster.builder().engine("limitd"), "engine: limitd (expected: one of [limited, ");
        assertRefused(Cluster.builder().engine("embeded"), "engine: embeded (expected: one of [embedded, ");
        System.setProperty(ENGINE, "");
        assertRefused(Cluster.builder(), "engine:  (expected: one of [");
    }

    @Test
    void unknownSettingIsRefused() {
        assertRefused(
                Builders.withDefaultSettings(Cluster.builder(), Map.of("embeddedcluster.limited.broker", "3")),
                "embeddedcluster.limited.broker is not a setting of an engine"
                        + " (expected: one of [embeddedcluster.limited.brokers, ");
    }

    private static void assertRefused(ClusterBuilder builder, String message) {
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }
}
