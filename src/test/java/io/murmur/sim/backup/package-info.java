/// Runs backups, followers, prunes, checks and restores against simulated clusters, with a target that gets damaged.
@NullMarked
package io.murmur.sim.backup;

import org.jspecify.annotations.NullMarked;
