/// Users: who may use which commands on which keys, and the table of users that all nodes share.
///
/// A [User] is made of the words that `ACL SETUSER` of Redis takes, and answers what it may do. A [UserTable]
/// holds the newest change of each user; merging two tables in any order gives the same one. Entry class:
/// [User].
///
/// Passwords come here as salted hashes only. `io.murmur.access` makes and checks them, and holds the users of a
/// running node.
@NullMarked
package io.murmur.access.rules;

import org.jspecify.annotations.NullMarked;
