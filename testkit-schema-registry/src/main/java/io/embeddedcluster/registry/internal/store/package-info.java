/** The subjects, versions and settings of a registry, and their records in the topic. Its entry class is {@code Subjects}. Threading: one thread at a time. */
@NullMarked
package io.embeddedcluster.registry.internal.store;

import org.jspecify.annotations.NullMarked;
