/// Lets nodes join, leave and be replaced under load, with a network partition in the middle of a plan. Checks that
/// nothing acknowledged is lost, and measures what clients feel and how fast replicas move.
///
/// Entry: [MovesTest] (`load-tests/moves`). [MovesDrill] has the sequence, [Traffic] the clients and their judgement.
@NullMarked
package io.murmur.load.moves;

import org.jspecify.annotations.NullMarked;
