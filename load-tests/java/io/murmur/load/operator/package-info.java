/// A seeded drill on real processes that plays a careless operator (`load-tests/run operator`).
///
/// [CarelessOperator] is the command line, and [OperatorDrill] runs the steps that a [Schedule] draws from the table
/// [Action]. Meanwhile [Writers] use every [Kind] of namespace. The checkers are [Ledger], for what clients were told,
/// and [Claims], for what commands and disks show. [Inspection] applies them between steps. With `--transactions`,
/// each [Application] adds clients and a checker of its own.
@NullMarked
package io.murmur.load.operator;

import org.jspecify.annotations.NullMarked;
