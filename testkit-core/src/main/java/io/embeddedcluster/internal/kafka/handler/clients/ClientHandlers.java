package io.embeddedcluster.internal.kafka.handler.clients;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.login.ScramStore;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.quota.QuotaStore;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of requests about ACLs, credentials, quotas and metrics of clients.
 *
 * @param host the host of the broker
 * @param config the broker's configs at its start
 * @param image supplies the broker's current view of the cluster
 * @param metrics stores the metrics that clients push
 * @param credentials the credentials of users for SCRAM
 * @param quotas the quotas of clients
 * @param acls the ACLs; null if the broker has no authorizer
 */
public record ClientHandlers(
        Host host,
        BrokerConfig config,
        Supplier<MetadataImage> image,
        ReceivedMetrics metrics,
        ScramStore credentials,
        QuotaStore quotas,
        @Nullable AclStore acls)
        implements HandlerGroup {

    @Override
    public void registerOn(RequestDispatcher dispatcher) {
        dispatcher.register(new DescribeAclsHandler(acls));
        dispatcher.register(new CreateAclsHandler(acls, config.release()));
        dispatcher.register(new DeleteAclsHandler(acls));
        dispatcher.register(new DescribeUserScramCredentialsHandler(credentials));
        dispatcher.register(new AlterUserScramCredentialsHandler(credentials));
        dispatcher.register(new DescribeClientQuotasHandler(quotas));
        dispatcher.register(new AlterClientQuotasHandler(quotas));
        if (config.booleanValue("client.telemetry.enable")) {
            TelemetryClients clients =
                    new TelemetryClients(host, () -> image.get().configs().clientMetrics());
            int maxBytes = config.intValue("telemetry.max.bytes");
            dispatcher.register(new GetTelemetrySubscriptionsHandler(clients, maxBytes));
            dispatcher.register(new PushTelemetryHandler(host.clock(), clients, maxBytes, metrics));
        }
    }
}
