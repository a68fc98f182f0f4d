package io.murmur.config.settings;

/// The time limits of a shutdown (`murmur.shutdown`).
///
/// @param leaveMillis how long the node keeps serving after it has reported that it is not ready
/// @param drainMillis how long operations in progress may take to complete
/// @param pekkoMillis how long leaving the Pekko cluster may take in addition; 0 if the node does not leave it
/// @param limitMillis how long the whole shutdown may take before the process exits regardless
public record ShutdownSettings(long leaveMillis, long drainMillis, long pekkoMillis, long limitMillis) {}
