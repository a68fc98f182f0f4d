/// A proxy between the nodes of a local cluster, which delays or drops their messages. It runs in the process of
/// `murmur lab` or `murmur dev`, so it needs no privileges, and nodes need no code that injects faults.
///
/// Entry: [FaultProxy]. It reads the traffic to learn who is calling, so it does not work with TLS between nodes.
@NullMarked
package io.murmur.lab.proxy;

import org.jspecify.annotations.NullMarked;
