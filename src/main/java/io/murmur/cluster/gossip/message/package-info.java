/// The messages of gossip and their encoding (`src/main/java/io/murmur/transport/wire/FORMATS.md`, "Gossip").
@NullMarked
package io.murmur.cluster.gossip.message;

import org.jspecify.annotations.NullMarked;
