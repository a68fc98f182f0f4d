/// Loads keys into a running cluster through its plain Redis port, for `restore` and `import`.
///
/// [io.murmur.backup.load.TargetCluster] finds the cluster and its limits. [io.murmur.backup.load.KeyLoader] loads a
/// stream of keys over several connections, and [io.murmur.backup.load.TargetSession] sends any other command. Both
/// retry after temporary errors, also at other nodes. Where the keys come from is not here.
@NullMarked
package io.murmur.backup.load;

import org.jspecify.annotations.NullMarked;
