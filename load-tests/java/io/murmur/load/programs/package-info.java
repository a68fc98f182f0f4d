/// Runs the programs of `load-tests/checks/redis-programs.d` with their real libraries while nodes are killed.
/// [Programs] is the command. Each program notes what it does in a file, and [Evidence] judges that file without
/// asking the server.
@NullMarked
package io.murmur.load.programs;

import org.jspecify.annotations.NullMarked;
