package io.embeddedcluster.dropin.internal.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.embeddedcluster.internal.config.WrongInputException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values are those of Redis 7.4.7 and RabbitMQ 4.2.5. */
class ConfigFilesTest {

    private static List<String> shown(List<RedisDirectives.Directive> directives) {
        return directives.stream().map(each -> each.name() + "=" + each.value()).toList();
    }

    @Test
    void quotesAndEscapesOfRedisConfAct() {
        assertThat(shown(RedisDirectives.ofFile(
                        "redis.conf", " # it's\u00a0new\r\nRequirePass \"a \\\"b\\x21\u00a0\"\r\r\nsave 9 1\nsave ''")))
                .containsExactly("requirepass=a \"b!\u00a0", "save=9 1", "save=");
    }

    @Test
    void eachArgumentOfRedisIsOneValue() {
        assertThat(shown(RedisDirectives.ofArguments(List.of(
                        "--save", "--requirepass", "--\"a b\"", "--save", "''", "--maxmemory 1mb", "--save", "9 1"))))
                .containsExactly("save=", "requirepass=--\"a b\"", "save=", "maxmemory=1mb", "save=9 1");
    }

    static Stream<Arguments> wrongLinesOfRedis() {
        return Stream.of(
                arguments("# shop\rrequirepass secret\r", "a carriage return"),
                arguments("maxmemory 1mb\rrequirepass secret", "a carriage return"),
                arguments("requirepass secret\u00a0", "U+00A0"),
                arguments("\uFEFFrequirepass secret", "U+FEFF"),
                arguments("requirepass secret # new", "3 values for requirepass"),
                arguments("requirepass \"secret", "unbalanced quotes"));
    }

    @ParameterizedTest
    @MethodSource("wrongLinesOfRedis")
    void wrongLineOfRedisIsNamed(String line, String reason) {
        assertThatThrownBy(() -> shown(RedisDirectives.ofFile("redis.conf", "\n" + line)))
                .isInstanceOf(WrongInputException.class)
                .hasMessageContainingAll("redis.conf, line 2", reason)
                .hasMessageNotContaining("secret");
    }

    @Test
    void pluginsAreAListOfErlang() {
        assertThat(EnabledPlugins.parse("% shop\r\n[\u00a0rabbitmq_management,\r'rabbitmq_shovel' % later\n]."))
                .containsExactly("rabbitmq_management", "rabbitmq_shovel");
        assertThat(EnabledPlugins.parse("[].\n")).isEmpty();
        assertThat(EnabledPlugins.parse("")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[rabbitmq_shovel]", "[rabbitmq_shovel,].", "[a b].", "\uFEFF[a].", "% shop\r[a].\r"})
    void wrongListOfPluginsIsAnError(String text) {
        assertThatThrownBy(() -> EnabledPlugins.parse(text))
                .isInstanceOf(WrongInputException.class)
                .hasMessageContaining("enabled_plugins");
    }
}
