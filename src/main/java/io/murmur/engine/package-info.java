/// The commands of Redis as pure functions: `(keys, command, time, random) -> (changes, answer)`.
///
/// They serve namespaces in which somebody decides the order of commands, so that answers may depend on who came first.
/// [Engine] runs a command on a [io.murmur.engine.keyspace.Workspace], which shows what is stored with the changes made
/// so far laid over it, and collects them. Nothing here reads a clock or a disk, sends or waits.
///
/// Invariants: a command that answers with an error has changed nothing; the same workspace and command give the same
/// changes and answer on every node. There is a folder for each type; `keys` has what concerns keys of any type.
/// Source: the answers of Redis 7, with which a test compares them.
@NullMarked
package io.murmur.engine;

import org.jspecify.annotations.NullMarked;
