/// Connects the node's actors to other nodes. This package manages the Pekko cluster and its encryption, sends
/// messages to addresses and to the mailboxes of members, and tracks the information that arrives with heartbeats.
/// Before a start, [NetworkCheck] looks for addresses that cannot work.
@NullMarked
package io.murmur.membership.peers;

import org.jspecify.annotations.NullMarked;
