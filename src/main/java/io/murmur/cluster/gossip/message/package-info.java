/// The messages of gossip and their encoding (`src/docs/internals/formats.md`, "Gossip").
@NullMarked
package io.murmur.cluster.gossip.message;

import org.jspecify.annotations.NullMarked;
