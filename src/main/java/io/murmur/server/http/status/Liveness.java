package io.murmur.server.http.status;

import org.jspecify.annotations.Nullable;

/// The response to `GET /health/live`.
///
/// @param live whether the process is making progress
/// @param detail the reason why the process is stuck; omitted if it is live
public record Liveness(boolean live, @Nullable String detail) {}
