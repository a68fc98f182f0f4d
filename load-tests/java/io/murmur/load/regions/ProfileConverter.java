package io.murmur.load.regions;

import io.murmur.lab.Network;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts the name of a profile of the lab to its network.
final class ProfileConverter implements ITypeConverter<Network> {

    @Override
    public Network convert(String name) {
        Network network = Network.profile(name);
        if (network == null) {
            throw new TypeConversionException("\"" + name + "\" is not one of " + Network.PROFILES);
        }
        return network;
    }
}
