package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.KafkaContainer;

/** The requests to a registry in a container are moments, and each run has a new registry behind the same port. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredRegistryTest {

    @ParameterizedTest
    @ValueSource(classes = {SingletonTestCase.class, MethodTestCase.class})
    void readerThatAsksAgainSurvivesARefusal(Class<?> testCase) {
        WithoutDocker.assume();
        Build build = Build.withSwitch(testCase, "REGISTER,LIST,answer-429,lose-,close-,late-,outage,restart-,then");

        assertThat(build.failures).as(build.summary()).isEmpty();
        assertThat(build.summary()).containsSubsequence("GET SCHEMA", "passed: answer-503 [1]");
    }

    private static void readsWhatItHasRegistered(GenericContainer<?> registry) {
        String url = Registries.url(registry);
        assertThat(Registries.get(url + "/subjects").body()).isEqualTo("[]");
        Registries.register(url, "orders-value");

        CompletableFuture<String> schema = CompletableFuture.supplyAsync(() -> {
            HttpResponse<String> first = Registries.get(url + "/schemas/ids/1");
            return (first.statusCode() == 200 ? first : Registries.get(url + "/schemas/ids/1")).body();
        });
        assertThat(schema.join()).contains("string");
    }

    static class SingletonTestCase {
        static final GenericContainer<?> REGISTRY = Registries.beside(Registries.kafka());

        @BeforeAll
        static void start() {
            REGISTRY.start();
        }

        @Test
        void reads() {
            readsWhatItHasRegistered(REGISTRY);
        }
    }

    static class MethodTestCase {
        @Test
        void reads() {
            try (KafkaContainer kafka = Registries.kafka();
                    GenericContainer<?> registry = Registries.beside(kafka)) {
                kafka.start();
                registry.start();
                readsWhatItHasRegistered(registry);
            }
        }
    }
}
