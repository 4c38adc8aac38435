package io.embeddedcluster.internal.host.live.http;

import java.util.Map;

/**
 * The first line and the headers of an HTTP message.
 *
 * @param method empty for a response, like the target
 * @param status 0 for a request
 * @param headers the first value of each header, by its name in lower case
 * @param lengthBytes of the body; -1 if the head does not say it
 */
public record HttpHead(String method, String target, int status, Map<String, String> headers, long lengthBytes) {

    /** {@return the value of a header whose name is given in lower case; empty if the message lacks the header} */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }
}
