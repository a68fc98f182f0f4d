/// One node as a whole: creates its parts in order, connects them and stops them.
///
/// Entry: [io.murmur.node.MurmurNode]. A start opens the data directory, forms or joins the cluster, recovers the
/// lanes and opens the servers. A stop does the reverse. Only the command line depends on this package. Protocols are
/// in `cluster`, `leaderless` and `consensus`, actors in `actor` and servers in `server`.
@NullMarked
package io.murmur.node;

import org.jspecify.annotations.NullMarked;
