/// The faults for real nodes: a network for each node, and faults of networks, processes, clocks and disks.
/// [Enclosure] separates them from the machine's own network, mounts and processes.
@NullMarked
package io.murmur.load.scene;

import org.jspecify.annotations.NullMarked;
