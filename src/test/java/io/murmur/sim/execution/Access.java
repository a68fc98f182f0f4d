package io.murmur.sim.execution;

/// An action that a call has performed, or may have performed if its outcome is unknown.
///
/// @param index the position among the accesses of the call
public record Access(Call call, int index, Cell cell, Action action) {

    public boolean isOfSameCall(Access other) {
        return call.startNanos() == other.call.startNanos() && call.equals(other.call);
    }

    @Override
    public String toString() {
        return action + " of " + cell + " in " + call;
    }
}
