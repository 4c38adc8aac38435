/** Loads the native library of Lua. Its entry class is {@code NativeLua}. Threading: any thread. */
@NullMarked
package io.embeddedcluster.redis.internal.lua;

import org.jspecify.annotations.NullMarked;
