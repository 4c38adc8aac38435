package io.embeddedcluster.spring.internal.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.support.GenericApplicationContext;

/** A bean can serve the tests although it lies in another folder than the test. The tests compile a project. */
@Tag("comparison")
class TestSourcesTest {
    private static final String FIXTURES = "shop/build/classes/java/testFixtures";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"shop/build/classes/java/main, true", FIXTURES + ", false"})
    void beanOfTheFixturesServesTheTestsUnlessTheApplicationIsThereToo(String ofApplication, boolean servesTests)
            throws Exception {
        URL[] classPath = {
            compile("@org.springframework.boot.SpringBootConfiguration class Shop {}", ofApplication),
            compile("class Collector {}", FIXTURES),
            compile("class ShopTest {}", "shop/build/classes/java/test")
        };
        try (URLClassLoader project = new URLClassLoader(classPath, getClass().getClassLoader());
                GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(project.loadClass("shop.Shop"));
            context.refresh();
            TestSources sources = new TestSources(context, project.loadClass("shop.ShopTest"));

            assertThat(sources.have(project.loadClass("shop.Collector"))).isEqualTo(servesTests);
            assertThat(sources.have(project.loadClass("shop.ShopTest"))).isTrue();
            assertThat(sources.have(project.loadClass("shop.Shop"))).isFalse();
        }
    }

    private URL compile(String code, String place) throws IOException {
        Path source = Files.writeString(folder.resolve("Code.java"), "package shop; " + code);
        Path classes = Files.createDirectories(folder.resolve(place));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        return classes.toUri().toURL();
    }
}
