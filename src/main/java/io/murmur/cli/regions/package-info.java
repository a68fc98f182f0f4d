/// The command `murmur regions`. It collects the facts of all nodes, and prints the result of
/// [io.murmur.server.http.regions.RegionAnalysis].
@NullMarked
package io.murmur.cli.regions;

import org.jspecify.annotations.NullMarked;
