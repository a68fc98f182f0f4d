/// Changes to a running cluster: the changes that an operator may plan, and the epochs that result from them
/// (`src/docs/internals/membership.md`). Everything here is a pure function from one epoch to a proposal for the next.
///
/// [Orders] handles the requests of operators and joining nodes. [Steps] computes the steps that nodes take by
/// themselves, and [Repairs] the epochs of self-repair. `consensus.steward` decides on the proposals, and
/// `cluster.ring` defines the stages of a move.
@NullMarked
package io.murmur.cluster.plan;

import org.jspecify.annotations.NullMarked;
