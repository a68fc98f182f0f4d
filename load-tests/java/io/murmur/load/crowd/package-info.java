/// Measures how a *crowd* of thousands of clients affects a node and its regular clients (`load-tests/run resources
/// many-clients`). The clients of a crowd stay idle, connect and disconnect, stop in the middle of a command, or do not
/// read replies. Subscribers receive messages that are published on another node.
///
/// Start reading at [CrowdTest]. [CrowdBehaviour] lists the kinds of crowds.
@NullMarked
package io.murmur.load.crowd;

import org.jspecify.annotations.NullMarked;
