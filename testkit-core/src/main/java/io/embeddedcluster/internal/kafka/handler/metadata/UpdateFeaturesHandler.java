package io.embeddedcluster.internal.kafka.handler.metadata;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.UpdateFeaturesRequest;
import io.embeddedcluster.internal.kafka.wire.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.embeddedcluster.internal.kafka.wire.message.UpdateFeaturesResponse;
import io.embeddedcluster.internal.kafka.wire.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import java.util.List;
import java.util.Optional;

// Reference kafka#metadata: Our brokers refuse an UpdateFeatures request that changes the level of a feature. To choose
// `metadata.version`, set `kafkaVersion` in `@EmbeddedCluster`. Set these features as broker configs:
// `eligible.leader.replicas.version`, `share.version`, `streams.version` and `transaction.version`.
/**
 * Refuses to change the level of a feature, because brokers read the levels at their start. A request for the present
 * levels succeeds.
 *
 * <p>Served versions: 0–2 (Apache Kafka 4.4: 0–2).
 * <ul>
 *   <li>1: three types of changes
 *   <li>2: one result for all features
 * </ul>
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-584%3A+Versioning+scheme+for+features KIP-584
 */
public final class UpdateFeaturesHandler extends RequestHandler<UpdateFeaturesRequest, UpdateFeaturesResponse> {

    private static final short LAST_VERSION_WITH_SINGLE_RESULTS = 1;

    /** Upgrade, safe downgrade, unsafe downgrade: 1 to 3. */
    private static final byte LAST_UPGRADE_TYPE = 3;

    private final List<BrokerFeature> features;

    UpdateFeaturesHandler(List<BrokerFeature> features) {
        super(ApiKey.UPDATE_FEATURES, UpdateFeaturesRequest.TYPE);
        this.features = List.copyOf(features);
    }

    @Override
    protected ErrorCode authorize(Request<UpdateFeaturesRequest, UpdateFeaturesResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    public void handle(Request<UpdateFeaturesRequest, UpdateFeaturesResponse> request) {
        List<FeatureUpdateKey> updates = request.body().featureUpdates();
        Optional<FeatureUpdateKey> refused =
                updates.stream().filter(update -> !isPresentLevel(update)).findFirst();
        if (refused.isPresent()) {
            request.respond(response(ErrorCode.INVALID_UPDATE_VERSION)
                    .errorMessage("Level " + refused.get().maxVersionLevel() + " of "
                            + refused.get().feature() + " is not the present level (expected: one of " + features
                            + "; kafkaVersion and the broker configs set the levels)"));
            return;
        }
        UpdateFeaturesResponse response = response(ErrorCode.NONE);
        if (request.version() <= LAST_VERSION_WITH_SINGLE_RESULTS) {
            updates.forEach(update -> response.results()
                    .add(new UpdatableFeatureResult().feature(update.feature()).errorMessage(null)));
        }
        request.respond(response);
    }

    private boolean isPresentLevel(FeatureUpdateKey update) {
        return update.upgradeType() > 0
                && update.upgradeType() <= LAST_UPGRADE_TYPE
                && features.stream()
                        .anyMatch(feature ->
                                feature.name().equals(update.feature()) && feature.level() == update.maxVersionLevel());
    }

    private static UpdateFeaturesResponse response(ErrorCode error) {
        return new UpdateFeaturesResponse().errorCode(error.code()).errorMessage(null);
    }

    @Override
    public Optional<UpdateFeaturesResponse> errorResponse(
            UpdateFeaturesRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
