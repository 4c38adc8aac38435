package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A warm client never asks its schema registry, so an outage must meet a cold cache. */
@Tag("explores")
@Tag("comparison")
class ColdCacheTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    the first record | OutageCountsAsPoisonRecord  | outage at the middle GET SCHEMA by shipper
                    a new version    | OutageCountsAsPoisonRecord  | long-outage at the last GET SCHEMA by shipper
                    a restart        | FailedLookUpEndsTheConsumer | kill-instance-before at the middle EFFECT shipped by shipper, then outage at a later GET SCHEMA by shipper
                    """)
    void outageMeetsAColdCache(String unusedCause, String entryName, String caseName)
            throws ClassNotFoundException, IOException {
        Class<?> entry = Class.forName("io.embeddedcluster.corpus.kafka.registry." + entryName);

        Outcome wrong = Outcome.ofCases(entry, Variant.WRONG, caseName + "|" + caseName.split(", then ", 2)[0]);

        assertThat(Corpus.lastCases(entry))
                .as(wrong.reasons().toString())
                .anyMatch(row -> row.name().equals(caseName) && row.result().isFind());
    }
}
