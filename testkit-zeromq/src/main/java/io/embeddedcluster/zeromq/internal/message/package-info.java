/** The faults of whole messages, and the account of what has become of each message. Threading: any thread. */
@NullMarked
package io.embeddedcluster.zeromq.internal.message;

import org.jspecify.annotations.NullMarked;
