/// Tests the effect of crowds of clients on a Redis server and its regular clients: thousands of connections
/// that are idle, that open and close, that stop in the middle of a command, or that do not read answers.
///
/// Subscribers get their messages through another node.
///
/// Entry: [CrowdTest] (`load-tests/run many-clients`). [Manner] lists the kinds of crowds.
@NullMarked
package io.murmur.load.crowd;

import org.jspecify.annotations.NullMarked;
