/// Quorum requests with retries, shared by all protocols: which nodes are asked, how many replies are needed, when to
/// retry, and when to fail.
///
/// [Poll] sends one request to several nodes. [DialogueTable] hands out the correlation numbers that match replies to
/// requests. [Quorums] computes quorum sizes from N, R and W. The protocol itself interprets each reply, and tells
/// the poll whether the node has agreed or declined.
@NullMarked
package io.murmur.machine.dialogue;

import org.jspecify.annotations.NullMarked;
