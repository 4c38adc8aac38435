/** Keeps the clusters of an application context as beans. Start with {@code ClusterBeans}. */
@NullMarked
package io.embeddedcluster.spring.internal.bean;

import org.jspecify.annotations.NullMarked;
