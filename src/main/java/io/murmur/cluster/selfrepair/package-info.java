/// Self-repair: decides when a member that is absent, or is back with an empty data directory, is declared lost
/// without an operator. See "Self-repair" in `src/docs/internals/membership.md`.
///
/// The entry class is [SelfRepairPolicy]. It collects an [AbsenceReport] from every other member, and [RepairCheck]
/// applies the rules to them. `cluster.plan.Repairs` computes the epoch, and `consensus.steward` decides it.
/// [SetAsideRule] decides when the lost node gives up its old data.
///
/// Invariant: a repair is advised only while all other members with data report, for the epoch that the repair would
/// follow, that they are intact and hear nothing from the member.
@NullMarked
package io.murmur.cluster.selfrepair;

import org.jspecify.annotations.NullMarked;
