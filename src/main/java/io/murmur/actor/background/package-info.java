/// The background work of leaderless replicas. One actor runs all jobs, and each job has its own class.
///
/// | job | purpose and protocol package |
/// |---|---|
/// | [io.murmur.actor.background.Exchanges] | anti-entropy, `leaderless.antientropy` |
/// | [io.murmur.actor.background.Pulls] | asynchronous replication, `leaderless.antientropy.pull` |
/// | [io.murmur.actor.background.Filling] | copying partitions that move to this node, `leaderless.antientropy` |
/// | [io.murmur.actor.background.Purging] | purging deleted keys, `leaderless.purge` |
/// | [io.murmur.actor.background.Handoffs] | hinted handoff, `leaderless.handoff` |
/// | [io.murmur.actor.background.Scrubbing] | finding corrupt rows, `leaderless.repair.scrub` |
/// | [io.murmur.actor.background.Restoring] | restoring corrupt rows, `leaderless.repair.restore` |
/// | [io.murmur.actor.background.Audits] | `bin/murmur verify` and `explain`, `leaderless.audit` |
/// | [io.murmur.actor.background.Answers] | replies to the requests of these jobs, `leaderless.antientropy.answer` |
///
/// [io.murmur.actor.background.BackgroundActor] has its own dispatcher, because it blocks while it reads pages of the
/// table. The lanes (`actor.replica`) store the data that the jobs fetch.
@NullMarked
package io.murmur.actor.background;

import org.jspecify.annotations.NullMarked;
