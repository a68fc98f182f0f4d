package io.murmur.sim.spec;

/// One value, element or increment that a command has written.
///
/// @param name the name of the element, or an empty string
/// @param origin the command at which the datum counts as made. For an increment, that is the first one of its sum
record Datum(Step step, String name, Step origin) {
    /// The data that expire together: one sum, or one other datum.
    record Unit(Step origin, String name) {}

    /// The name of the datum that stands for the rows of its writer. Readers do not see it.
    static final String ROWS = "(rows)";

    Unit unit() {
        return new Unit(origin, name);
    }

    String type() {
        return step.verb().type();
    }

    boolean isIncrement() {
        return step.verb().group() == Verb.Group.INCREMENT && !isRows();
    }

    boolean isRows() {
        return name.equals(ROWS);
    }

    long number() {
        return step.command().number();
    }
}
