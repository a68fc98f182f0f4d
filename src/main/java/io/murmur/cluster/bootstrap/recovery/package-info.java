/// Going on with the data directories that are left when more were lost than the others can make up for.
///
/// An operator names the nodes there are: the [Recovery] says so, and that all other data directories are gone for
/// good. It is kept by every data directory that goes on, and told with each heartbeat. So a disk that turns up later
/// is refused by all, also after all have restarted, and stops when it is told. Started with `--accept-loss`, as every
/// backup is, it is filled by the others instead. Entry class: [RecoveryLedger]. What is not here: how the nodes that
/// are named give each other what they hold (`leaderless.antientropy`).
@NullMarked
package io.murmur.cluster.bootstrap.recovery;

import org.jspecify.annotations.NullMarked;
