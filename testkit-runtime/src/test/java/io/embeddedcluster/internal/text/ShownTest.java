package io.embeddedcluster.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ShownTest {

    private static final String NAME = "a\n ::error::b\r\u001b[2J\u009b\u202e##[error]##vso[task.complete]";

    @Test
    void nameIsNoCommand() {
        assertThat(Shown.line(NAME)).isEqualTo("a? ?:error::b??[2J???#[error]?#vso[task.complete]");
        assertThat(Shown.text(NAME)).isEqualTo("a\n ?:error::b??[2J???#[error]?#vso[task.complete]");
    }

    @Test
    void ordinaryTextStays() {
        String text = "key orders::1 at [::1]:80\r\n\tkey ##[bytes] of Shop::ship, größer\nqueue token: 3 messages";

        assertThat(Shown.text(text)).isEqualTo(text);
    }

    @Test
    void literalAndAnswerKeepTheirTextInEscapes() {
        String literal = Shown.literal("\"\\\n1\u001b##[error]");

        assertThat(literal.substring(1, literal.length() - 1).translateEscapes())
                .isEqualTo("\"\\\n1\u001b##[error]");
        assertThat(Shown.line(literal)).isEqualTo(literal);
        assertThat(Shown.answer("[\"##[error]\u009b\"]")).isEqualTo("[\"\\u0023#[error]\\u009b\"]");
    }

    @Test
    void shellRunsNoPartOfAnArgument() {
        assertThat(Shown.argument("GET of key a")).isEqualTo("\"GET of key a\"");
        assertThat(Shown.argument("GET of key $(date)'s")).isEqualTo("'GET of key $(date)'\\''s'");
    }

    @Test
    void onlyAFailureWithASecretIsCopied() {
        Throwable harmless = new IllegalStateException("no stock");
        Throwable failure = new IllegalStateException("no login", new IOException("401 for /login?password=hunter2"));
        failure.getCause().addSuppressed(failure);

        assertThat(Shown.failure(harmless)).isSameAs(harmless);
        assertThat(Shown.failure(failure)).hasToString("java.lang.IllegalStateException: no login");
        assertThat(Shown.failure(failure).getStackTrace()).isEqualTo(failure.getStackTrace());
        assertThat(Shown.failure(failure).getCause())
                .hasToString("java.io.IOException: 401 for /login?password=[hidden]");
    }
}
