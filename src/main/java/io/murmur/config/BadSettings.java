package io.murmur.config;

import java.util.List;

/// Thrown when a configuration is invalid. The message lists all problems.
public final class BadSettings extends Exception {

    private static final long serialVersionUID = 1;

    private final transient List<String> problems;

    /// Creates the exception for at least one problem.
    ///
    /// @param problems one message per problem, with the key, its value and the allowed values
    public BadSettings(List<String> problems) {
        super();
        this.problems = List.copyOf(problems);
    }

    /// Returns all problems, one per line.
    @Override
    public String getMessage() {
        return String.join("\n", problems);
    }

    public List<String> problems() {
        return problems;
    }
}
