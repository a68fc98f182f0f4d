/// The messages between nodes that have no cluster yet: a question and an answer, with their encoding. Entry:
/// [BootstrapMessage].
///
/// Invariant: a question proves nothing, since it may be days old. An answer repeats the random number of its
/// question, so it was sent after that number was drawn.
@NullMarked
package io.murmur.cluster.bootstrap.message;

import org.jspecify.annotations.NullMarked;
