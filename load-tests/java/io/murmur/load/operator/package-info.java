/// A drill that makes a careless operator's mistakes on real nodes (`load-tests/run operator`). A seed determines the
/// steps.
///
/// [CarelessOperator] parses the command line. [OperatorDrill] runs the [Action]s that a [Schedule] draws, while
/// [Writers] use every [Kind] of namespace.
///
/// [Ledger] checks the replies that clients got, and [Claims] checks command output and disks. [Inspection] runs both
/// between steps. Each [Application] adds its own clients and checks: [LargeCollections] and [Caches] always, and the
/// others with `--transactions`.
///
/// With `--self-repair`, [RepairSteps] adds the actions in [EmptyDisks], [Absences] and [Obstacles]. [RepairWatch]
/// observes what the nodes report, and [Returns] checks how a missing node becomes a member again.
@NullMarked
package io.murmur.load.operator;

import org.jspecify.annotations.NullMarked;
