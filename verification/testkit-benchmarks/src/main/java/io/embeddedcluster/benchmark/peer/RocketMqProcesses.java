package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.rocketmq.real.RealRocketMq;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A real RocketMQ name server and broker. The benchmark deletes their files with the temporary directory of this JVM. */
record RocketMqProcesses(RealRocketMq servers) implements Servers {

    static Servers start() throws IOException {
        return new RocketMqProcesses(new RealRocketMq(Files.createTempDirectory("servers"), List.of()));
    }

    @Override
    public String addresses() {
        return servers.nameServerAddress();
    }

    @Override
    public void close() {
        servers.close();
    }
}
