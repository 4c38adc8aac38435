/**
 * Turns the requests and replies of Redis clients into the operations of a history. Entry classes: {@link
 * io.embeddedcluster.redis.internal.recording.ConnectionRecorder} for each connection, and {@link
 * io.embeddedcluster.redis.internal.recording.RedisRecording} for all servers. Threading: as each class says.
 */
@NullMarked
package io.embeddedcluster.redis.internal.recording;

import org.jspecify.annotations.NullMarked;
