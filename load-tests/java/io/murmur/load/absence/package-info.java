/// Tests a node that was down while many keys were written. Three nodes are under load, and one is killed. Many
/// small keys are written, overwritten and deleted at the other two. The killed node starts again, and until
/// all replicas agree, everything is measured that must stay bounded. Then the other two nodes are killed, and
/// every key is read from the one that was down.
///
/// Entry: [AbsenceTest] (`load-tests/run node-catch-up`). [Story] defines what is written, and what a key must show at
/// the end.
@NullMarked
package io.murmur.load.absence;

import org.jspecify.annotations.NullMarked;
