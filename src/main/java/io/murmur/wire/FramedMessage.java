package io.murmur.wire;

import io.murmur.machine.Message;

/// A message with its timing.
public record FramedMessage(Message message, Timing timing) {}
