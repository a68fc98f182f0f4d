/// The methods for the commands of each data type. They have the names of the Redis commands. A client has all of them,
/// and `DataCommands` lists the types.
///
/// Each command is defined here once. The package `async` is generated from these files, so a method must consist of
/// one statement with one `call`. Methods that return an `Iterable` have no asynchronous form.
///
/// After adding a method, run `AsyncSourcesTest` with `-Dmurmur.rewrite=true`, and then the formatter.
/// `TypedCommandsTest` fails until `EveryCommand` calls the method.
@NullMarked
package io.murmur.client.commands;

import org.jspecify.annotations.NullMarked;
