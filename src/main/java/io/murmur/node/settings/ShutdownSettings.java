package io.murmur.node.settings;

/// The time limits of a shutdown (`murmur.shutdown`).
///
/// @param leaveMillis how long the node keeps serving after it has reported that it is not ready
/// @param drainMillis how long operations in progress may take to complete
/// @param limitMillis how long the whole shutdown may take before the process exits regardless
public record ShutdownSettings(long leaveMillis, long drainMillis, long limitMillis) {}
