/// Explains the latency of a running cluster: where its leaders are, what clients wait, how far that is from the lower
/// bound, and which change would help. See `src/docs/concepts/regions.md`.
///
/// The entry class is [io.murmur.server.http.regions.RegionAnalysis]. The package is pure: it computes one document
/// from another. The dashboard shows its result for the facts of one node, and `murmur regions` for those of all nodes.
@NullMarked
package io.murmur.server.http.regions;

import org.jspecify.annotations.NullMarked;
