/// The users of a running node: those from the configuration, and those that commands have set on any node. [Users]
/// is the entry point.
///
/// The permission rules are in `io.murmur.access.rules`. This package has the parts that a deterministic state
/// machine must not contain: password hashing, locks and files.
@NullMarked
package io.murmur.access;

import org.jspecify.annotations.NullMarked;
