/// `murmur dev`: runs a cluster on this machine for development, with one process per node.
///
/// Entry: [io.murmur.cli.dev.DevCommand]. A [io.murmur.cli.dev.DevDirectory] holds the configuration, data directory
/// and log of each node. A [io.murmur.cli.dev.Supervisor] polls their HTTP servers, shows their state on a
/// [io.murmur.cli.dev.StatusDisplay] and stops them.
@NullMarked
package io.murmur.cli.dev;

import org.jspecify.annotations.NullMarked;
