package io.embeddedcluster.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MistakesPageTest {

    @Test
    void eachOutputIsThatOfATest() throws IOException, ClassNotFoundException {
        assertThat(MistakesPage.outputs())
                .hasSize(10)
                .containsOnlyKeys(MistakesPage.causes().keySet());
        for (String test : MistakesPage.outputs().keySet()) {
            assertThat(Class.forName(getClass().getPackageName() + "." + test).getDeclaredMethods())
                    .as(test)
                    .anyMatch(method -> method.isAnnotationPresent(FailsAsDocumented.class));
        }
    }
}
