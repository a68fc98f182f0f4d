/// Implements `murmur recover` on a node. An operator needs this command when more data directories are lost than the
/// remaining nodes can restore. This package stores the latest recovery, checks the operator's declaration, and lets
/// an empty data directory replace a lost one. The rules are in `cluster.bootstrap.recovery`.
@NullMarked
package io.murmur.membership.recovery;

import org.jspecify.annotations.NullMarked;
