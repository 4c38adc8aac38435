package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.internal.command.Call;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** {@code HELP} has the form that a real server gives it, and explains exactly the subcommands that our server serves. */
@Tag("redis-server")
class HelpTest {

    @Test
    void eachServedSubcommandIsExplained() throws IOException {
        try (RealRedis real = new RealRedis(
                        "--cluster-enabled",
                        "yes",
                        "--bind",
                        "127.0.0.1",
                        "--cluster-port",
                        Integer.toString(RealCluster.freePort()));
                RedisCluster ours =
                        RedisCluster.builder().masters(1).replicasPerMaster(0).start()) {
            HostAndPort address = HostAndPort.from(ours.addresses());
            try (Jedis client = new Jedis(address);
                    RawClient atReal = new RawClient(real.address());
                    RawClient atOurs = new RawClient(new InetSocketAddress(address.getHost(), address.getPort()))) {
                Map<String, List<String>> subcommands = client.commandList().stream()
                        .filter(name -> name.contains("|"))
                        .map(name -> name.toUpperCase(Locale.ROOT).split("\\|", 2))
                        .collect(Collectors.groupingBy(
                                names -> names[0], Collectors.mapping(names -> names[1], Collectors.toList())));
                assertThat(subcommands).containsKeys("CLIENT", "CLUSTER", "XGROUP");

                for (Map.Entry<String, List<String>> command : subcommands.entrySet()) {
                    List<String> lines = help(atOurs, command.getKey());
                    assertThat(lines.get(0))
                            .isEqualTo(help(atReal, command.getKey()).get(0));
                    assertThat(lines.stream()
                                    .skip(1)
                                    .filter(line -> !line.startsWith("+    "))
                                    .map(line -> line.substring(1).split(" ", 2)[0]))
                            .containsExactlyInAnyOrderElementsOf(command.getValue());
                    assertThat(lines).hasSize(1 + 2 * command.getValue().size());
                }
            }
        }
    }

    /** {@return the lines of the reply, without the length of the array} */
    private static List<String> help(RawClient client, String command) throws IOException {
        return client.ask(Call.command(command, "HELP")).lines().skip(1).toList();
    }
}
