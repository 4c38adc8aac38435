package io.embeddedcluster.internal.host.live.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;

/** Reads the query of a URL. Other modules call this class, because no type of Netty may pass between modules. */
public final class UrlQuery {

    private UrlQuery() {}

    /**
     * Returns the decoded values of each parameter.
     *
     * @param target a path or a URL, with or without a query
     * @throws IllegalArgumentException if an escape is malformed
     */
    public static Map<String, List<String>> of(String target) {
        return QueryStringDecoder.builder()
                .semicolonIsNormalChar(true)
                .build(target)
                .parameters();
    }
}
