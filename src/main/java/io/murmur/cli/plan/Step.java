package io.murmur.cli.plan;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The changes of one plan.
///
/// @param changes each change as it is typed after `murmur plan`
/// @param previous the settings that the changes replace, each as `key=value`
/// @param needsAllMembers whether the plan cannot end while a member is down
/// @param warnings the [Weakenings] that the changes cause
record Step(List<String> changes, List<String> previous, boolean needsAllMembers, List<String> warnings) {

    Step(List<String> changes, List<String> previous, boolean needsAllMembers) {
        this(changes, previous, needsAllMembers, List.of());
    }

    String describe() {
        return String.join(", ", changes) + (previous.isEmpty() ? "" : " (was " + String.join(" ", previous) + ")");
    }

    /// Returns the commands with which an operator executes this step, each on a new, indented line.
    String commands() {
        return Stream.concat(changes.stream(), Stream.of("commit"))
                .map(change -> "\n    murmur plan " + change)
                .collect(Collectors.joining());
    }
}
