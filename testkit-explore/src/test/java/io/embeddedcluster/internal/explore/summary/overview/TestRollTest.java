package io.embeddedcluster.internal.explore.summary.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestRollTest {

    @TempDir
    private Path project;

    private TestRoll roll;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(project.resolve(path).getParent());
        Files.writeString(project.resolve(path), text);
    }

    @BeforeEach
    void writeProject() throws IOException {
        write("pom.xml", "<module>cart</module><module>shop</module>");
        write("cart/pom.xml", "");
        write("cart/target/src/test/java/GeneratedTest.java", "");
        write("cart/src/test/java/cart/CartTest.java", "");
        write("cart/src/test/java/cart/TestData.java", "@TestConfiguration");
        roll = new TestRoll(project.resolve("cart"));
    }

    @Test
    void buildEndsWithItsLastTestClass() {
        assertThat(roll.endsWithoutResult(List.of("CartTest"), false, "")).isTrue();
        assertThat(roll.endsWithoutResult(List.of("CartTest"), true, "")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cart/src/test/java/cart/CartIT.java",
                "cart/src/test/java/cart/build/Prices.java",
                "cart/src/integrationTest/kotlin/Prices.kt",
                "shop/src/test/java/ShopTest.java"
            })
    void furtherTestCanStillGiveAResultUnlessTheUserLeavesItOut(String source) throws IOException {
        write(source, "@ParameterizedTest");

        assertThat(roll.endsWithoutResult(List.of("CartTest"), false, "")).isFalse();
        assertThat(roll.endsWithoutResult(List.of("CartTest"), false, "*Test")).isFalse();
        assertThat(roll.endsWithoutResult(List.of("CartTest"), false, "cart.CartTest#adds"))
                .isTrue();
    }
}
