/**
 * Reads HTTP/1.1 and the queries of URLs with Netty's codec, and shows no type of Netty. Start with {@code HttpReader}.
 */
@NullMarked
package io.embeddedcluster.internal.host.live.http;

import org.jspecify.annotations.NullMarked;
