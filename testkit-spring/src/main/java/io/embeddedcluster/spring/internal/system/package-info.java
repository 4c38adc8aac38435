/**
 * Makes the cluster of a test's annotation a bean of the application context, and connects Spring Boot's clients to it. Spring begins at {@code
 * ClusterCustomizerFactory}, and the JUnit extension finds the cluster of a context through the service {@code ClusterOwner}.
 *
 * <p>The cluster starts with the context, and ends after it. If test classes share a context, each class finds all nodes running and no fault in force.
 */
@NullMarked
package io.embeddedcluster.spring.internal.system;

import org.jspecify.annotations.NullMarked;
