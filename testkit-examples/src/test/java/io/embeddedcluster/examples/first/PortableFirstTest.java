package io.embeddedcluster.examples.first;

import org.junit.jupiter.api.Tag;

/** Gives the first test for Kafka a tag that its page must not show. */
@Tag("portable")
class PortableFirstTest extends FirstTest {}
