/// Injects faults into the networks, processes, clocks and disks of real nodes. Each node has its own network
/// namespace. [Enclosure] isolates all of this from the machine's own network, mounts and processes.
@NullMarked
package io.murmur.load.scene;

import org.jspecify.annotations.NullMarked;
