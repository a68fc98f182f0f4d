package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.machine.Message;

/// A bootstrap request for a node that has contacted this node, but that the configuration does not name. Only the
/// address of that node is known.
public record CallBack(String address, BootstrapMessage.Request request) implements Message {}
