package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.message.Introduction;

/// This process as the sender of questions.
///
/// @param self contains the id of the data directory
/// @param replyTo address for answers, as in [io.murmur.cluster.bootstrap.message.BootstrapMessage.Question#replyTo]
public record QuestionSender(Introduction self, String replyTo) {}
