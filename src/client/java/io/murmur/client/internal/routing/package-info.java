/// Decides where each command goes, and what follows a failure. It is not part of the public API.
///
/// Entry: [Dispatcher], a state machine without threads, clocks or sockets. It gets the time with each input, and acts
/// through a [Transport]. So the simulator runs the same code as a real client.
@NullMarked
package io.murmur.client.internal.routing;

import org.jspecify.annotations.NullMarked;
