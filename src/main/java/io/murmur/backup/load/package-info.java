/// Loads keys into a running cluster through its plain Redis port, for `murmur restore` and `murmur import`.
///
/// [TargetCluster] discovers the cluster and its limits. [KeyLoader] loads a stream of keys over several connections,
/// and [TargetSession] sends all other commands. Both retry after temporary errors, on other nodes if necessary. This
/// package does not know where the keys come from.
@NullMarked
package io.murmur.backup.load;

import org.jspecify.annotations.NullMarked;
