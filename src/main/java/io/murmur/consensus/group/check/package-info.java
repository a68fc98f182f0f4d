/// Checks of the rows on which a log entry is based. They keep a leader with a wrong row from spreading it.
///
/// [CheckWriter] adds a [RowCheck] to each entry for every stored row that its commands have read. A follower's
/// [EntryChecker] compares these with its own rows *before* it appends the entry, and refuses the entry if they differ.
/// To Raft, that is a lost message. So the commit itself is the vote:
///
/// | what happens to the refused entry | who has wrong rows |
/// |---|---|
/// | the other replicas commit it | the follower |
/// | a majority refuses it with the same version of a row ([Disputes]) | the leader, which steps down |
/// | neither, for a minute | nobody can tell, so the follower gives way |
///
/// Rows that no write reads are left to the comparisons of `shard/hosting/RegularComparisons`.
@NullMarked
package io.murmur.consensus.group.check;

import org.jspecify.annotations.NullMarked;
