package io.murmur.access.rules;

import org.jspecify.annotations.Nullable;

/// What a [UserTable] knows about one user. Immutable.
public sealed interface UserRecord permits WholeUser, UserRights {

    /// Returns the result of [User#text], or null if the user was deleted.
    @Nullable
    String text();

    /// Returns this record in the form that merges right by right.
    UserRights rights();

    /// Returns a record with the changes of both records.
    default UserRecord merge(UserRecord other) {
        if (equals(other)) {
            return this;
        } else if (this instanceof WholeUser own && other instanceof WholeUser others) {
            return own.newest(others);
        }
        UserRights merged = rights().join(other.rights());
        // Prefer the shorter form, so that a deleted user takes little space.
        UserRecord shorter = this instanceof WholeUser ? this : other;
        return merged.equals(shorter.rights()) ? shorter : merged;
    }

    /// Returns whether this record has a deletion of the user that `earlier` defines. The user may exist again.
    default boolean hasDeletionOf(UserRecord earlier) {
        return !equals(earlier) && rights().hasDeletionAfterCreationOf(earlier.rights());
    }
}
