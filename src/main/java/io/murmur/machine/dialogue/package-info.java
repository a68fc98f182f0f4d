/// Asking nodes, once for all protocols: who is asked, how many answers are needed, when the silent ones are asked
/// again, and when to give up.
///
/// [Poll] asks several nodes one question. [DialogueTable] gives each dialogue correlation numbers of its own, so
/// that a reply finds its question. [Quorums] has the sums of N, R and W. What an answer means is the protocol's
/// business: it tells the poll whether a node has agreed or declined.
@NullMarked
package io.murmur.machine.dialogue;

import org.jspecify.annotations.NullMarked;
