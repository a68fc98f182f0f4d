/// The playground of `murmur dev`: a dashboard view in which the user can cut links, kill nodes and write keys.
///
/// The entry point is [PlaygroundServer], which runs in the process of `murmur dev`. The nodes serve none of its
/// routes or files. A [Playground] executes the actions, and a [RecoveryLog] records the repair after a fault ends.
@NullMarked
package io.murmur.lab.playground;

import org.jspecify.annotations.NullMarked;
