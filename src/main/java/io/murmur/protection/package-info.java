/// Controls access to a node. The package holds the users that all nodes share. It also checks at startup that a new
/// node is not open to its whole network, and that an existing node has not lost its protection.
@NullMarked
package io.murmur.protection;

import org.jspecify.annotations.NullMarked;
