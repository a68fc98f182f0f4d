/// The command-line interface of Murmur.
///
/// [io.murmur.cli.Main] assembles the commands, each of which has its own package. Results go to standard output.
/// Logs and errors go to standard error. Every command exits with a code from [io.murmur.tool.ExitCode].
@NullMarked
package io.murmur.cli;

import org.jspecify.annotations.NullMarked;
