/// The catch-up drill (`load-tests/run node-catch-up`) tests a node that was down while many keys were written.
///
/// One of three nodes is killed under load. Many small keys are then written, overwritten and deleted on the other
/// two. The killed node is restarted, and the drill measures time, memory, disk use and traffic until all replicas
/// agree. Finally, the other two nodes are killed, and every key is read from the node that was down.
///
/// Start reading at [AbsenceTest]. [WriteSchedule] defines the writes, and the value that each key must have at the
/// end.
@NullMarked
package io.murmur.load.absence;

import org.jspecify.annotations.NullMarked;
