package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.ClientCalls.Call;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.journal.Vocabulary;
import io.embeddedcluster.redis.internal.command.CommandNames;
import java.util.List;
import java.util.Set;

/** The moments of the clients of Redis. */
public final class RedisTraffic extends SystemTraffic {
    private static final ClientCalls CLIENT_CALLS = new ClientCalls(
            List.of(
                    Call.of("io.lettuce.core.RedisChannelHandler.dispatch", "", "getType")
                            .withSubject("getArgs", "getFirstEncodedKey"),
                    Call.of("org.redisson.command.CommandAsyncService.async", "", "getName"),
                    Call.of("redis.clients.jedis.Connection.sendCommand", "", "getCommand")
                            .as(ClientCalls.Kind.ON_OWN_SOCKET)),
            Set.of(),
            Set.of(
                    "redis.clients.jedis.Jedis.blpop",
                    "redis.clients.jedis.Jedis.brpop",
                    "redis.clients.jedis.UnifiedJedis.blpop",
                    "redis.clients.jedis.UnifiedJedis.brpop"));
    private static final Set<String> STARTING =
            Set.of("HELLO", "AUTH", "SELECT", "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "SCRIPT", "SENTINEL", "CLUSTER");
    private static final Set<String> SENDING = Vocabulary.words("LPUSH RPUSH LPUSHX RPUSHX XADD PUBLISH SPUBLISH");
    private static final Set<String> RECEIVING = Vocabulary.words(
            "LPOP RPOP BLPOP BRPOP LMPOP BLMPOP LMOVE BLMOVE RPOPLPUSH BRPOPLPUSH XREAD XREADGROUP XCLAIM XAUTOCLAIM SPOP ZPOPMIN ZPOPMAX ZMPOP BZPOPMIN BZPOPMAX BZMPOP");
    private static final Set<String> REPLACING = Vocabulary.words("SET SETEX PSETEX MSET DEL UNLINK");

    /** Keeps no state. */
    public RedisTraffic() {}

    @Override
    public RequestRole role(String api) {
        if (SENDING.contains(api)) {
            return RequestRole.SENDS;
        }
        if (RECEIVING.contains(api)) {
            return RequestRole.RECEIVES;
        }
        if (api.equals(EdgeRequest.MESSAGE)) {
            return RequestRole.CONFIRMS;
        }
        if (CommandNames.onlyReads(api)) {
            return RequestRole.READS;
        }
        if (api.equals("RESTORE-ASKING")) {
            return RequestRole.NONE; // a server sends it when a slot moves
        }
        return api.equals("EXEC") || CommandNames.hasKeys(api) ? RequestRole.WRITES : RequestRole.NONE;
    }

    @Override
    public List<String> libraryPackages() {
        return List.of("redis.clients.", "io.lettuce.", "org.redisson.", "org.springframework.data.redis.");
    }

    @Override
    public ClientCalls clientCalls() {
        return CLIENT_CALLS;
    }

    @Override
    public boolean startsClient(String api) {
        return STARTING.contains(api);
    }

    @Override
    public boolean replacesValue(EdgeRequest request) {
        return REPLACING.contains(request.api());
    }
}
