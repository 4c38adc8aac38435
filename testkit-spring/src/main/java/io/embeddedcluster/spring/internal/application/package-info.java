/**
 * Lets faults and explorations reach the Spring application of a test: they kill it, restart it, replace it, or run it twice. Start with
 * {@code SpringApplication}.
 */
@NullMarked
package io.embeddedcluster.spring.internal.application;

import org.jspecify.annotations.NullMarked;
