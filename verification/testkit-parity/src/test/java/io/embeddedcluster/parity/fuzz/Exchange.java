package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A request and its two answers.
 *
 * @param seed the seed of the story
 * @param number the number of the request within the story, from 1
 * @param broker the broker that received the request
 * @param key the API key
 * @param version the API version
 * @param request the generated request
 * @param ours the answer of our broker
 * @param real the answer of the real broker
 */
record Exchange(
        long seed,
        int number,
        int broker,
        ApiKeys key,
        short version,
        Map<String, Object> request,
        Map<String, Object> ours,
        Map<String, Object> real) {

    List<Difference> differences() {
        return Difference.between(ours, real);
    }

    @Override
    public String toString() {
        return """
                seed %s, request %s: %s version %s to broker %s
                  request: %s
                  ours:    %s
                  real:    %s
                  differs: %s""".formatted(
                        seed,
                        number,
                        key,
                        version,
                        broker,
                        request,
                        ours,
                        real,
                        differences().stream().map(Difference::toString).collect(Collectors.joining("\n           ")));
    }
}
