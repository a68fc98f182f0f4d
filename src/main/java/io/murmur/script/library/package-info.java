/// The libraries that Redis gives to scripts, except `redis` itself. Each function counts its work and its memory, and
/// none reaches files, processes, clocks or Java.
///
/// Entry class: [Libraries].
@NullMarked
package io.murmur.script.library;

import org.jspecify.annotations.NullMarked;
