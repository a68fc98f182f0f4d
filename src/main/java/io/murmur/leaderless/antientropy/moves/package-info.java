/// Keeps a value that moves to another key from vanishing in a linked region. The entry point is [MoveGate].
///
/// Keys cross a link in any order, and only their latest states do. So the removal of a moved value could arrive before
/// its new key, and the link could end in between. The source of a move therefore has a
/// [io.murmur.leaderless.value.MoveMark], and each region keeps this invariant:
///
/// **It stores an object only after a majority of its replicas has the targets of the object's marks.**
///
/// The rule is transitive, because a target may itself be held back. It also covers a third region, which fetches only
/// what the second has stored.
///
/// ```
/// gateway of the source                  gateway of the target, in the same region
///   holds the fetched object
///   AskTargets(marks) ----------------->  reads the clocks of the partition's replicas
///          <------------- TargetsShown    how far the target has come, and what it waits for in turn
///   stores the object, or asks again
/// ```
///
/// - A mark stands for all earlier events of its writer, and so also for the rows of a large target.
/// - Keys that wait for each other are stored together once all have arrived ([WaitGraph]). Their gateways cannot do
///   that atomically. If one fails in that moment, a value is missing until the link brings its key again.
/// - The target's write may have been lost with a disk or a region. The source is therefore stored once all linked
///   clusters have lacked that write for 30 s ([TargetWatch]). A cut does not count, nor does the time for which the
///   target waits in a spool.
/// - After a hold of 1 s, the gateway takes back its confirmation of the partition. The sender then counts it as lag,
///   and announces it again every 250 ms. Comparisons skip the partition meanwhile.
/// - Held objects are only in memory, and in no replica's clock. After a restart they are fetched again, and after an
///   unlink they are gone.
/// - If too much is held, further sources are refused, and a later pull fetches them again. Their partitions then have
///   gaps, so a chain of moves may be ended by the rule for lost writes.
@NullMarked
package io.murmur.leaderless.antientropy.moves;

import org.jspecify.annotations.NullMarked;
