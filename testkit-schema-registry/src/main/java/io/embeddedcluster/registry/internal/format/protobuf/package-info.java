/** Protocol Buffers. Wire parses the text, and Google's library links and checks the descriptors. */
@NullMarked
package io.embeddedcluster.registry.internal.format.protobuf;

import org.jspecify.annotations.NullMarked;
