package io.murmur.cli.plan;

import java.util.List;

/// What `murmur plan apply` does next.
sealed interface Decision {

    /// The goal cannot be reached without an operator.
    ///
    /// @param reasons one message for each obstacle, with the way out
    record Refuse(List<String> reasons) implements Decision {}

    /// The decision has to be made again later.
    ///
    /// @param isForPlan whether a running plan is awaited, which ends by itself
    record Wait(String reason, boolean isForPlan) implements Decision {}

    /// The goal can be reached, provided that the namespaces `mustBeEmpty` have no keys.
    ///
    /// @param steps the plans to execute now, in order; empty if there is nothing left to do
    /// @param afterRollout the plans that will be needed after the rollout
    /// @param mustBeEmpty the namespaces that are added or will be stored differently
    /// @param notes messages about differences that remain
    record Proceed(List<Step> steps, List<Step> afterRollout, List<String> mustBeEmpty, List<String> notes)
            implements Decision {}
}
