package io.murmur.machine;

/// A protocol with persistent state, in the style of event sourcing.
///
/// [#decide] reads the state and changes nothing. Only [#evolve] changes the state, so replaying all events in order
/// leads to the same state. The caller owns the state, and [#evolve] may change it in place.
///
/// @param <S> the state, which is small and held in memory
/// @param <C> the commands
/// @param <E> the events
/// @param <A> the replies
public interface Decider<S, C, E, A> {

    /// Returns the events and outputs for `command`, without changing `state`.
    Decision<E, A> decide(S state, C command, Now now);

    /// Applies `event` to `state`, and returns the resulting state.
    S evolve(S state, E event);
}
