package io.embeddedcluster.examples.pitfalls;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test of an application with a mistake. The test looks like a normal test of a team, so it fails. The build expects exactly the
 * failure that {@code pitfalls.txt} shows.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ExtendWith(MistakesPage.class)
@interface FailsAsDocumented {}
