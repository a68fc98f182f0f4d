/// Implements `murmur node`, which runs one node in this process.
///
/// The entry point is [io.murmur.cli.node.NodeCommand]. It starts the node through [io.murmur.cli.node.NodeLauncher].
@NullMarked
package io.murmur.cli.node;

import org.jspecify.annotations.NullMarked;
