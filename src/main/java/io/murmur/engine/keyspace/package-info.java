/// Contains the data model of the engine: the stored keys, the changes that commands make to them, and the B+ tree
/// that stores collections.
///
/// Start at [Workspace]. The commands themselves are in the sibling packages.
@NullMarked
package io.murmur.engine.keyspace;

import org.jspecify.annotations.NullMarked;
