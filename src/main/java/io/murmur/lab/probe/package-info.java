/// The tools with which the lab and the playground examine a local cluster. They send commands, record the outcomes,
/// read each replica, and check the history.
///
/// A [Client] produces [Recorded] operations, a [History] checks them, and an [Inspector] queries the HTTP endpoints
/// of nodes.
@NullMarked
package io.murmur.lab.probe;

import org.jspecify.annotations.NullMarked;
