/// A proxy that delays or drops the messages between the nodes of a local cluster. It runs in the process of `murmur
/// lab` or `murmur dev`, so it needs no privileges, and the nodes need no fault-injection code.
///
/// The entry point is [FaultProxy]. It reads the traffic to identify the sending node, so it does not work with TLS
/// between nodes.
@NullMarked
package io.murmur.lab.proxy;

import org.jspecify.annotations.NullMarked;
