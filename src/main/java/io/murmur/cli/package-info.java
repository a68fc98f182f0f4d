/// The command line of Murmur.
///
/// [io.murmur.cli.Main] assembles the commands, each of which has a package of its own. Results go to standard output,
/// logs and errors to standard error. Every command ends with one of [io.murmur.tool.ExitCode].
@NullMarked
package io.murmur.cli;

import org.jspecify.annotations.NullMarked;
