/// Changes of a running cluster: what an operator may plan, and which epoch follows from it
/// (`src/docs/design-membership.md`). All of it are pure functions from one epoch to a proposal for the next.
///
/// Entry classes: [Orders] for what operators and new nodes ask, [Steps] for what nodes do by themselves. What is not
/// here: who decides a proposal (`consensus.steward`), and the stages of a move (`cluster.ring`).
@NullMarked
package io.murmur.cluster.plan;

import org.jspecify.annotations.NullMarked;
