package io.murmur.core.bootstrap;

import io.murmur.core.bootstrap.message.BootstrapMessage;
import io.murmur.core.machine.Message;

/// A question for a node that the configuration does not name, so that only its address is known.
public record CallBack(String address, BootstrapMessage.Question question) implements Message {}
