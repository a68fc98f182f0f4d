/// Implements `murmur outages`, which shows network partitions between nodes, as each side saw them, and their
/// consequences.
///
/// The entry point is [io.murmur.cli.outages.OutagesCommand]. It asks every node for the outages that the node has
/// observed. Observations that overlap in time form a [io.murmur.cli.outages.SharedOutage], which
/// [io.murmur.cli.outages.SharedOutageText] formats.
@NullMarked
package io.murmur.cli.outages;

import org.jspecify.annotations.NullMarked;
