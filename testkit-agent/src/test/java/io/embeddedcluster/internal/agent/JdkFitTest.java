package io.embeddedcluster.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class JdkFitTest {

    private static final int VERSION = Runtime.version().feature();
    private static final String REMEDY = " (expected: a newer testkit, or an older JDK)";

    /** {@return this JDK with a change in one class file, in which each byte is one character} */
    private static JdkFit changed(String type, UnaryOperator<String> change) {
        ClassLoader jdk = new ClassLoader(null) {
            @Override
            public InputStream getResourceAsStream(String name) {
                try (InputStream file = ClassLoader.getSystemResourceAsStream(name)) {
                    String bytes = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
                    return new ByteArrayInputStream((name.equals(type + ".class") ? change.apply(bytes) : bytes)
                            .getBytes(StandardCharsets.ISO_8859_1));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return new JdkFit(jdk, VERSION);
    }

    @Test
    void eachHookFitsThisJdk() {
        assertThat(JdkFit.ofThisJvm().againstAgent()).isEmpty();
        assertThat(JdkFit.ofThisJvm().againstJumps()).isEmpty();
        assertThatCode(JdkInternals::link).doesNotThrowAnyException();
    }

    @Test
    void renamedMethodIsNamed() {
        JdkFit jdk = changed("sun/nio/ch/SelectorImpl", bytes -> bytes.replace("lockAndDoSelect", "lockAndDoChoose"));

        assertThat(jdk.againstJumps())
                .isEqualTo("the agent's hook in sun.nio.ch.SelectorImpl.lockAndDoSelect does not fit Java " + VERSION
                        + REMEDY);
    }

    @Test
    void methodThatNoLongerMakesTheHookedCallIsNamed() {
        JdkFit jdk = changed("java/lang/Thread", bytes -> bytes.replace("start0", "start1"));

        assertThat(jdk.againstJumps()).contains(" java.lang.Thread.start ");
    }

    @Test
    void unknownVersionOfClassFilesIsOneLine() {
        JdkFit jdk = changed("java/lang/Thread", bytes -> bytes.substring(0, 6) + "\1\0" + bytes.substring(8));

        assertThat(jdk.againstAgent())
                .isEqualTo("the testkit's agent cannot read the classes of Java " + VERSION + REMEDY);
    }
}
