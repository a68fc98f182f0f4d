package io.murmur.encoding.rdb;

/// The limits for the decoded size of one payload.
///
/// @param bytesMax the total size of all strings after decompression
/// @param elementsMax the number of elements of a collection
public record DumpLimits(long bytesMax, int elementsMax) {}
