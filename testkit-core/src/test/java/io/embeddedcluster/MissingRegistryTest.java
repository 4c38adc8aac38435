package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MissingRegistryTest {

    @Test
    void refusalNamesTheModule() {
        assertThatThrownBy(Cluster.builder().schemaRegistry(true)::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("io.embeddedcluster:testkit-schema-registry");
    }
}
