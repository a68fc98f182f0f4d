package io.murmur.sim.access;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Records the changes of one user with what each had seen, and checks which rights the user may and must have. It
/// knows no clocks. A set of changes is a [BitSet] of their numbers.
final class RightsHistory {

    /// @param past the changes that the node had applied, and this change
    /// @param revoked the rights that the change took away, even if it then granted them
    private record Change(int number, BitSet past, Set<String> granted, Set<String> revoked) {}

    private final List<Change> changes = new ArrayList<>();

    /// Records a change, and returns the changes that its node knows afterwards.
    BitSet add(BitSet seen, Set<String> granted, Set<String> revoked) {
        BitSet past = (BitSet) seen.clone();
        past.set(changes.size());
        changes.add(new Change(changes.size(), past, granted, revoked));
        return past;
    }

    /// Returns whether a node that knows these changes may give the user a right. Each revocation needs a grant that
    /// had seen it, or that lifted another revocation of the right, which the first one had not seen.
    boolean allows(BitSet known, String right) {
        return grants(known, right).findAny().isPresent()
                && revocations(known, right)
                        .allMatch(revocation -> grants(known, right)
                                .flatMap(grant -> revocations(grant.past(), right))
                                .anyMatch(lifted -> lifted.number() == revocation.number()
                                        || !revocation.past().get(lifted.number())));
    }

    /// Returns whether the user must have a right, because a grant had seen all of its revocations.
    boolean requires(BitSet known, String right) {
        return grants(known, right)
                .anyMatch(grant -> revocations(known, right)
                        .allMatch(revocation -> grant.past().get(revocation.number())));
    }

    private Stream<Change> grants(BitSet among, String right) {
        return among.stream()
                .mapToObj(changes::get)
                .filter(change -> change.granted().contains(right));
    }

    private Stream<Change> revocations(BitSet among, String right) {
        return among.stream()
                .mapToObj(changes::get)
                .filter(change -> change.revoked().contains(right));
    }
}
