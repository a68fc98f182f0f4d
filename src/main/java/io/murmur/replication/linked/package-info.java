/// Connects a node to the clusters of other regions. The entry point is [LinkHost], and the design is in
/// `src/docs/internals/links.md`.
@NullMarked
package io.murmur.replication.linked;

import org.jspecify.annotations.NullMarked;
