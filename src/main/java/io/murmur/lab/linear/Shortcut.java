package io.murmur.lab.linear;

import java.util.List;

/// Restricts a [Search] to likely orders. An order that such a search finds is valid, but its failure proves nothing.
///
/// Operations without a reply make a search slow, because any of them may precede any later operation, in any
/// sequence. In a real history few of them take effect in a row, and they do so soon after they were sent.
///
/// @param inRowMax the number of operations without a reply that may be placed for one reply
/// @param ageEventsMax the number of [Events] for which an operation without a reply may be placed
record Shortcut(int inRowMax, int ageEventsMax) {

    private static final int UNLIMITED = Integer.MAX_VALUE;

    /// The complete search.
    static final Shortcut NONE = new Shortcut(UNLIMITED, UNLIMITED);

    /// The shortcuts, in the order in which they are tried.
    static final List<Shortcut> ALL = List.of(
            new Shortcut(1, UNLIMITED),
            new Shortcut(2, UNLIMITED),
            new Shortcut(UNLIMITED, 100),
            new Shortcut(4, UNLIMITED));

    /// Returns whether an operation without a reply may be placed.
    ///
    /// @param inRow the number of such operations that are already placed for the current reply
    boolean allows(int inRow, int ageEvents) {
        return inRow < inRowMax && ageEvents <= ageEventsMax;
    }
}
