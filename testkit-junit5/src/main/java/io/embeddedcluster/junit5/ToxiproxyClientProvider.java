package io.embeddedcluster.junit5;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.embeddedcluster.internal.junit.InjectedResource;
import java.net.URI;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Creates clients of a Toxiproxy server that has a proxy for each link of the world. All clients of one test use the same server. */
final class ToxiproxyClientProvider implements ResourceProvider {

    @Override
    public InjectedResource provide(ResourceRequest request) {
        if (!request.config().isEmpty()) {
            throw new ExtensionConfigurationException(
                    "@ClientConfig: " + request.config().keySet() + " (expected: none on a ToxiproxyClient)");
        }
        URI server = URI.create(request.world().get().toxiproxyUrl());
        return InjectedResource.lasting(new ToxiproxyClient(server.getHost(), server.getPort()));
    }
}
