/// The change feed of a Raft group (`src/docs/internals/changes.md`). [FeedRecorder] turns what commands report into
/// effects, which `stream.FeedStream` stores.
@NullMarked
package io.murmur.engine.feed;

import org.jspecify.annotations.NullMarked;
