/// Simulates gossip from one seed. [GossipSimulation] checks gossip under faults, and [Spread] measures how fast it
/// spreads among many nodes.
@NullMarked
package io.murmur.sim.gossip;

import org.jspecify.annotations.NullMarked;
