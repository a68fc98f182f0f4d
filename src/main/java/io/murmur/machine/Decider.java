package io.murmur.machine;

/// A protocol with persistent state (event sourcing).
///
/// [#decide] reads the state and changes nothing. Only [#evolve] changes it. Replaying all events in order leads to
/// the same state. The state belongs to its owner, and [#evolve] may change it in place.
///
/// @param <S> the state: small, and held in memory
/// @param <C> the commands
/// @param <E> the events
/// @param <A> the answers
public interface Decider<S, C, E, A> {

    Decision<E, A> decide(S state, C command, Now now);

    S evolve(S state, E event);
}
