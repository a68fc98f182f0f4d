/// Runs a development cluster on this machine for `murmur dev`, with one process per node.
///
/// A [DevDirectory] holds the configuration, data directory and log of each node. A [Supervisor] polls the HTTP servers
/// of the nodes, shows their state on a [StatusDisplay], and stops the nodes.
@NullMarked
package io.murmur.lab.dev;

import org.jspecify.annotations.NullMarked;
