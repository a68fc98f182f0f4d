/// The processes of a cluster on this machine, for `murmur dev` and `murmur lab`. Entry: [LocalCluster].
///
/// The nodes stop when this process ends, because it holds the only other end of a pipe from which they read.
@NullMarked
package io.murmur.lab.local;

import org.jspecify.annotations.NullMarked;
