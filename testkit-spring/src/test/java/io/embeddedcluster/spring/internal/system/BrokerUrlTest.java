package io.embeddedcluster.spring.internal.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application keeps the options of its URL, and gets the addresses of the cluster. */
class BrokerUrlTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                          | (tcp://a:1,tcp://b:2)
            vm://0                                                      | (tcp://a:1,tcp://b:2)
            tcp://mq:61616?sslEnabled=true;blockOnDurableSend=false     | (tcp://a:1,tcp://b:2)?blockOnDurableSend=false
            (tcp://x:1?callTimeout=5,tcp://y:2)?ha=true&retryInterval=9 | (tcp://a:1,tcp://b:2)?callTimeout=5&ha=true&retryInterval=9
            """)
    void ofArtemis(String own, String expected) {
        assertThat(BrokerUrl.parse(own).ofCore(List.of("a:1", "b:2"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                        | a:1     | tcp://a:1
            vm://localhost?broker.persistent=false                    | a:1     | tcp://a:1
            ssl://mq:1?socket.verifyHostName=false&jms.useAsyncSend=1 | a:1     | tcp://a:1?jms.useAsyncSend=1
            tcp://mq:1?soTimeout=5&jms.clientID=c                     | a:1 b:2 | failover:(tcp://a:1?soTimeout=5,tcp://b:2?soTimeout=5)?maxReconnectAttempts=0&jms.clientID=c
            failover:tcp://x:1?soTimeout=5,tcp://y:2                  | a:1     | failover:(tcp://a:1?soTimeout=5)
            failover://(ssl://x:1?soTimeout=5)?timeout=3              | a:1     | failover:(tcp://a:1?soTimeout=5)?timeout=3
            failover:(ssl://x:1,ssl://y:2,ssl://z:3)?randomize=false  | a:1 b:2 | failover:(tcp://a:1,tcp://b:2)?randomize=false
            """)
    void ofActiveMq(String own, String addresses, String expected) {
        assertThat(BrokerUrl.parse(own).ofOpenWire(List.of(addresses.split(" "))))
                .isEqualTo(expected);
    }
}
