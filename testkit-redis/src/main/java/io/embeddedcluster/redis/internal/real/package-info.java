/** The engine that runs processes of a real Redis or Valkey behind nodes of the testkit. The entry is {@code RealRedisEngine}. */
@NullMarked
package io.embeddedcluster.redis.internal.real;

import org.jspecify.annotations.NullMarked;
