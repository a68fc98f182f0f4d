package io.murmur.transport.link;

import io.murmur.transport.wire.Frame;
import io.netty.channel.DefaultMessageSizeEstimator;
import io.netty.channel.MessageSizeEstimator;

/// Tells Netty the size of frames. Otherwise frames that wait for the thread of the links would not count towards the
/// buffer limits.
final class FrameSizes implements MessageSizeEstimator {

    private static final Handle DEFAULT_ESTIMATOR = DefaultMessageSizeEstimator.DEFAULT.newHandle();

    @Override
    public Handle newHandle() {
        return message -> message instanceof Frame frame ? frame.length() : DEFAULT_ESTIMATOR.size(message);
    }
}
