/// Simulates self-repair with the production failure detector, policy, stewards and plans. The replicas are a model:
/// a write is stored on exactly W of them, and only moves and rebuilds copy it.
@NullMarked
package io.murmur.sim.selfrepair;

import org.jspecify.annotations.NullMarked;
