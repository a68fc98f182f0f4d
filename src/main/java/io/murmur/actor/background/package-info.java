/// The work of a node that no client waits for: one actor, and a class for each job that it does.
///
/// | job | runs |
/// |---|---|
/// | [io.murmur.actor.background.Exchanges] | anti-entropy, `leaderless.antientropy` |
/// | [io.murmur.actor.background.Pulls] | asynchronous replication, `leaderless.antientropy.pull` |
/// | [io.murmur.actor.background.Purging] | forgetting deleted keys, `leaderless.purge` |
/// | [io.murmur.actor.background.Handoffs] | hinted handoff, `leaderless.handoff` |
/// | [io.murmur.actor.background.Scrubbing] | looking for damaged rows, `leaderless.repair.scrub` |
/// | [io.murmur.actor.background.Restoring] | repairing them, `leaderless.repair.restore` |
/// | [io.murmur.actor.background.Audits] | `bin/murmur verify` and `explain`, `leaderless.audit` |
/// | [io.murmur.actor.background.Answers] | answers to the same jobs of other nodes, `leaderless.antientropy.answer` |
///
/// [io.murmur.actor.background.BackgroundActor] has a dispatcher of its own, since it reads pages of the table. Lanes
/// store what was fetched (`actor.replica`).
@NullMarked
package io.murmur.actor.background;

import org.jspecify.annotations.NullMarked;
