/// Manages the processes of a cluster on this machine, for `murmur dev` and `murmur lab`. The entry point is
/// [LocalCluster].
///
/// Each node reads from a pipe whose other end only this process holds. The nodes therefore stop when this process
/// exits.
@NullMarked
package io.murmur.lab.local;

import org.jspecify.annotations.NullMarked;
