/// Keeps the target cluster equal to a running Redis ([io.murmur.cli.migrate.follow.Follower]), ends that at the
/// cut-over ([io.murmur.cli.migrate.follow.CutOver]), and compares both ([io.murmur.cli.migrate.follow.Comparison]).
@NullMarked
package io.murmur.cli.migrate.follow;

import org.jspecify.annotations.NullMarked;
