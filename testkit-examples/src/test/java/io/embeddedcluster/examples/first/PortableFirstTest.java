package io.embeddedcluster.examples.first;

import org.junit.jupiter.api.Tag;

/** Gives the README's test a tag that the README must not show. */
@Tag("portable")
class PortableFirstTest extends FirstTest {}
