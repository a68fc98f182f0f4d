/// Implements `murmur plan`, which adds and removes nodes and makes other changes to a running cluster.
///
/// `murmur plan apply` derives such changes from a configuration file. `Reconciler` decides, as a pure function of a
/// `Goal` and the `ClusterFacts`. `ApplyRun` collects the facts and executes the decisions.
@NullMarked
package io.murmur.cli.plan;

import org.jspecify.annotations.NullMarked;
