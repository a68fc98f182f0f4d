/// The permission rules, which say what commands and keys a user may use, and the table of users that all nodes
/// share.
///
/// [User] is the entry point. It is built from the rules of Redis's `ACL SETUSER`, and decides whether a request is
/// allowed. A [UserTable] holds a [UserRecord] for each user. Merging tables keeps concurrent changes, and a
/// revocation wins over a concurrent grant: see [UserRights].
///
/// This package sees passwords only as salted hashes. `io.murmur.access` creates and checks the hashes, and holds the
/// users of a running node.
@NullMarked
package io.murmur.access.rules;

import org.jspecify.annotations.NullMarked;
