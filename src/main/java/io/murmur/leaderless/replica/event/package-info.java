/// The output of a replica's decisions: events for the journal ([ReplicaEvent]), changes of rows ([RowChange]), and
/// notifications for the node ([ReplicaNotice]). [JournalRecord] and [IndexRow] define the binary formats.
@NullMarked
package io.murmur.leaderless.replica.event;

import org.jspecify.annotations.NullMarked;
