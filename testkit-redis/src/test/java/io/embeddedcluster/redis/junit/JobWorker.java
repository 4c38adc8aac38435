package io.embeddedcluster.redis.junit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A worker of a queue with leases. Its three scripts name the same keys, and one helper sends all of them. */
final class JobWorker implements AutoCloseable {

    /** The library that sends the scripts. */
    enum Client {
        JEDIS,
        LETTUCE
    }

    private interface Scripts {
        Object run(String script, String... arguments);
    }

    private static final List<String> KEYS = List.of("waiting", "leases", "owners", "booked", "counts");
    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final String TAKE = """
            local job = redis.call('RPOP', KEYS[1])
            if not job then return '' end
            redis.call('ZADD', KEYS[2], ARGV[2], job)
            redis.call('HSET', KEYS[3], job, ARGV[1])
            return job""";

    private static final String RECOVER = """
            for _, job in ipairs(redis.call('ZRANGEBYSCORE', KEYS[2], 0, ARGV[1])) do
              redis.call('ZREM', KEYS[2], job)
              redis.call('HDEL', KEYS[3], job)
              redis.call('LPUSH', KEYS[1], job)
            end
            return ''""";

    private static final String BOOK = """
            if ARGV[3] == 'true' and redis.call('HGET', KEYS[3], ARGV[2]) ~= ARGV[1] then return '' end
            redis.call('ZREM', KEYS[2], ARGV[2])
            redis.call('HDEL', KEYS[3], ARGV[2])
            redis.call('RPUSH', KEYS[4], ARGV[2])
            return ''""";

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final String name;
    private final boolean checksLease;
    private final Scripts scripts;
    private final Runnable disconnect;

    JobWorker(String name, String address, Client client, boolean checksLease) {
        this.name = name;
        this.checksLease = checksLease;
        if (client == Client.JEDIS) {
            Jedis jedis = new Jedis(HostAndPort.from(address));
            scripts = (script, arguments) -> jedis.eval(script, KEYS, List.of(arguments));
            disconnect = jedis::close;
        } else {
            RedisClient lettuce = RedisClient.create("redis://" + address);
            RedisCommands<String, String> commands = lettuce.connect().sync();
            scripts = (script, arguments) ->
                    commands.eval(script, ScriptOutputType.VALUE, KEYS.toArray(String[]::new), arguments);
            disconnect = lettuce::close;
        }
        Future<?> unusedRounds = thread.scheduleWithFixedDelay(this::work, 0, 500, TimeUnit.MILLISECONDS);
    }

    private void work() {
        try {
            recover();
            String job = take();
            if (!job.isEmpty()) {
                book(job);
            }
        } catch (JedisException | RedisException failed) {
            // The lease ends, and a later round takes the job again.
        }
    }

    private void recover() {
        scripts.run(RECOVER, Long.toString(System.currentTimeMillis()));
    }

    private String take() {
        return (String) scripts.run(TAKE, name, Long.toString(System.currentTimeMillis() + LEASE.toMillis()));
    }

    private void book(String job) {
        scripts.run(BOOK, name, job, Boolean.toString(checksLease));
    }

    @Override
    public void close() {
        thread.shutdownNow();
        disconnect.run();
    }
}
