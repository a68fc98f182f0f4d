/// What the lab and the playground do with a local cluster: they send commands, record their outcomes, look at each
/// replica, and check the history.
///
/// A [Client] produces [Recorded] operations, a [History] judges them, and an [Inspector] reads the HTTP pages of
/// nodes.
@NullMarked
package io.murmur.lab.probe;

import org.jspecify.annotations.NullMarked;
