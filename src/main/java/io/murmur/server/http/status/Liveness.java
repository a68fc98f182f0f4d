package io.murmur.server.http.status;

import org.jspecify.annotations.Nullable;

/// The document of `GET /health/live`.
///
/// @param live whether the process makes progress
/// @param detail why it does not; absent otherwise
public record Liveness(boolean live, @Nullable String detail) {}
