/// Clients in other languages against real nodes. Each is a small program with the same steps
/// (`load-tests/clients.d`). The test starts it, kills a node while it runs, and checks what it printed.
/// `Recorder` records the handshakes of clients. Command: `load-tests/clients`.
@NullMarked
package io.murmur.load.clients;

import org.jspecify.annotations.NullMarked;
