/// Direct TCP connections for frames. Each node has one outgoing connection (*link*) to each other node.
///
/// Pekko remoting can carry the same frames, but needs far more CPU time. It is used for greetings, and while a link
/// is down.
///
/// [FrameLinks] listens and manages the links, and a [Link] connects to one node. On
/// the wire, each frame is preceded by its length in four bytes. An empty frame is a heartbeat, to which the receiver
/// replies with another empty frame.
@NullMarked
package io.murmur.transport.link;

import org.jspecify.annotations.NullMarked;
