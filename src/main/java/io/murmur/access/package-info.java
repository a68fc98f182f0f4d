/// The users of a running node: those of the configuration, and those that commands have set on any node.
///
/// Entry class: [Users]. The rules are in `io.murmur.access.rules`; this package has what a state machine
/// must not do: passwords, locks, files.
@NullMarked
package io.murmur.access;

import org.jspecify.annotations.NullMarked;
