/// Recovery after more data directories were lost than the others can restore. It covers what this node's data
/// directory knows of it, what an operator may declare, and how an empty disk replaces a lost one. The rules are in
/// `cluster.bootstrap.recovery`.
@NullMarked
package io.murmur.node.recovery;

import org.jspecify.annotations.NullMarked;
