/// Implements `murmur explain`, which shows what each replica knows about a key. The command queries one node, which
/// collects the data from the replicas.
@NullMarked
package io.murmur.cli.explain;

import org.jspecify.annotations.NullMarked;
