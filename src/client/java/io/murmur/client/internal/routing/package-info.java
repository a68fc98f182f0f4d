/// Decides which node gets each command, and how failures are handled. This package is not part of the public API.
///
/// Start reading at [Dispatcher], a state machine without threads, clocks or sockets. It receives the current time
/// with each input, and sends through a [Transport]. This lets the simulator run the same code as a real client.
///
/// [Monitor] probes the nodes and reads the [Topology]. [Router] and [Shortcuts] choose a node and a [Link] for each
/// attempt. [Identities] gives writes their operation ids, and [Sequencer] keeps the commands of a pipeline in order.
@NullMarked
package io.murmur.client.internal.routing;

import org.jspecify.annotations.NullMarked;
