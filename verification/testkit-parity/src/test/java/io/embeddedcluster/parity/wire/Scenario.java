package io.embeddedcluster.parity.wire;

import java.util.List;
import java.util.stream.Stream;

/**
 * A sequence of requests, which runs on our server and on the real one.
 *
 * @param name what it tests
 * @param talk sends the requests
 */
record Scenario(String name, Talk talk) {

    /** {@return the scenarios for a single server} */
    static List<Scenario> ofOneServer() {
        return Stream.of(ofLeaders(), SessionScenarios.harmfulToEnsembles())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * {@return the scenarios that only work on a leader: a real leader checks quotas with its own counts, and a follower may have newer
     * ones}
     */
    static List<Scenario> ofLeaders() {
        return Stream.of(ofAnyServer(), QuotaScenarios.all())
                .flatMap(List::stream)
                .toList();
    }

    /** {@return the scenarios that also work with a single server} */
    static List<Scenario> ofAnyServer() {
        return Stream.of(
                        NodeScenarios.all(),
                        MultiScenarios.all(),
                        WatchScenarios.all(),
                        AclScenarios.all(),
                        SessionScenarios.all())
                .flatMap(List::stream)
                .toList();
    }

    /** {@return the scenarios that need three servers} */
    static List<Scenario> ofEnsembles() {
        return Stream.of(EnsembleSessionScenarios.all(), EnsembleWatchScenarios.all(), EnsembleNodeScenarios.all())
                .flatMap(List::stream)
                .toList();
    }

    /** Sends the requests. */
    @FunctionalInterface
    interface Talk {

        void with(Script script) throws Exception;
    }
}
