package io.embeddedcluster.rabbitmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One {@link Script} for each row of the table {@code docs/reference/rabbitmq.md#answers}. */
@Tag("comparison")
@Tag("rabbitmq-server")
@ExtendWith(Oracle.Resolver.class)
class DivergenceTest {

    /** Each row has a script, the pattern of a line that only RabbitMQ gives, and the pattern of a line that only our node gives. */
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '"', textBlock = """
            socket AMQP%03%01%00%00 & await protocol => protocol AMQP\\x03 => protocol AMQP\\x00
            queue $q durable {x-queue-type=stream} => queue-ok => close 406 .* the testkit has no streams
            exchange $x x-local-random => exchange-ok => close 406
            exchange $x other => invalid exchange type => unknown exchange type
            0: frame 1 %00%0A%00%32%00 & await disconnect => 541 INTERNAL_ERROR 0 0 => 501 FRAME_ERROR - cannot decode
            frame 1 %00%32%00%0A%00%00%01q%00%00%00%00%03%01aZ & await end|disconnect => a0 end => 501 FRAME_ERROR - cannot decode
            publish-method '' k & frame 2 %00%3C%00%00%00%00%00%00%00%00%00%00%80%00 & await disconnect \
            => 541 INTERNAL_ERROR 0 0 => 541 INTERNAL_ERROR - the properties of the message are malformed
            queue amq.rabbitmq.reply-to.other passive => 541 INTERNAL_ERROR 0 0 => close 404
            exchange %C3%A4x^215%C3%A4%C3%A4%C3%A4%C3%A4%C3%A4%C3%A4 passive => 541 INTERNAL_ERROR 0 0 => close 404
            classic $q; tx; publish '' $q a; delete $q; commit & await disconnect => 506 .*not_found => 506 .* is deleted
            quorum $q {x-max-length=1,x-overflow=reject-publish}; send $q a & await ack; send $q b & await ack; get $q no-ack; \
            2: send $q c & await n?ack => a2 ack => a2 nack
            classic $q; 2: qos 0 5 global; 2: consume $q c; 3: consume $q d; send $q a & await deliver => deliver c => deliver d
            quorum $q; 2: consume $q c; send $q a & await deliver; 3: consume $q d; 2: cancel c; 2: consume $q c; \
            send $q b & await deliver => deliver c .* b$ => deliver d .* b$
            quorum $q; send $q a b c & await-count $q 3; 2: consume $q x & await deliver; consume $q c; consume $q d; \
            2: close & await-count $q 0 & await deliver => deliver (c 2 .* c|d 1 .* b)$ => deliver d 2 .* b$
            exchange $x headers; classic $q; bind $q $x k {i=1}; confirm; publish $x k a {headers={i=2,i=1}} & await ack; get $q => get-ok => get-empty
            """)
    void serversDiffer(String text, String ofReal, String ofOurs, Oracle oracle) {
        Script script = new Script(text);
        assertThat(String.join("\n", oracle.transcript(oracle.real(), script)))
                .containsPattern("(?m)" + ofReal)
                .doesNotContainPattern("(?m)" + ofOurs);
        assertThat(String.join("\n", oracle.transcript(oracle.ours(), script)))
                .containsPattern("(?m)" + ofOurs)
                .doesNotContainPattern("(?m)" + ofReal);
    }
}
