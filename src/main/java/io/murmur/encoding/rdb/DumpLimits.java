package io.murmur.encoding.rdb;

/// The limits on the decoded size of one payload.
///
/// @param bytesMax the maximum total size of all strings after decompression
/// @param elementsMax the maximum number of elements in a collection
public record DumpLimits(long bytesMax, int elementsMax) {}
