/// Keeps a folder equal on several machines. `src/docs/java-tutorial.md` explains the design.
///
/// [FolderSync] is the program, and [Synchronizer] is the place to start reading.
@NullMarked
package io.murmur.examples.foldersync;

import org.jspecify.annotations.NullMarked;
