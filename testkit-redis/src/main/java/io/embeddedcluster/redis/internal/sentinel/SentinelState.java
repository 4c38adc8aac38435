package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.redis.internal.persistence.ConfigFile;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The state that a sentinel keeps on its disk. */
final class SentinelState {

    /** The highest epoch that the sentinel has heard of. */
    long currentEpoch;

    long lastVoteEpoch;

    /** The epoch of the failover that has chosen the master. */
    long configEpoch;

    int masterPort;

    private final ConfigFile file;

    SentinelState(Disk disk, int firstMasterPort) {
        this.file = new ConfigFile(disk, "sentinel.conf");
        this.masterPort = firstMasterPort;
    }

    void load(List<Integer> serverPorts, Function<String, ? extends Error> exit) {
        for (List<String> line : file.read(exit)) {
            if (!String.join(" ", line).matches("(\\d{1,18} ){3}\\d{1,5}")
                    || !serverPorts.contains(Integer.valueOf(line.get(3)))) {
                throw exit.apply("the file " + file.name() + " is damaged");
            }
            currentEpoch = Long.parseLong(line.get(0));
            lastVoteEpoch = Long.parseLong(line.get(1));
            configEpoch = Long.parseLong(line.get(2));
            masterPort = Integer.parseInt(line.get(3));
        }
    }

    /** As Redis does, the sentinel also goes on if its disk fails. */
    void save(int announcedMasterPort, Runnable then) {
        file.write(
                List.of(LongStream.of(currentEpoch, lastVoteEpoch, configEpoch, announcedMasterPort)
                        .mapToObj(Long::toString)
                        .toList()),
                isDone -> then.run());
    }
}
