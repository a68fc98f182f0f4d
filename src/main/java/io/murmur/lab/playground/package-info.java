/// The playground of `murmur dev`: a view of the dashboard that cuts links, kills nodes and writes keys.
///
/// Entry: [PlaygroundServer], which runs in the process of `murmur dev`. Nodes serve none of its routes or files.
/// A [Playground] executes the actions, and a [RecoveryLog] records the repair after a fault ends.
@NullMarked
package io.murmur.lab.playground;

import org.jspecify.annotations.NullMarked;
