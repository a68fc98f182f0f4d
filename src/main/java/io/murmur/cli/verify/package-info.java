/// Implements `murmur verify`, which asks one node whether the replicas of all partitions agree and prints the
/// result.
@NullMarked
package io.murmur.cli.verify;

import org.jspecify.annotations.NullMarked;
