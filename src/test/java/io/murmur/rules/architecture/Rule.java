package io.murmur.rules.architecture;

import com.tngtech.archunit.lang.ArchRule;
import io.murmur.rules.fixtures.actor.gossip.PeeksIntoMembership;
import io.murmur.rules.fixtures.actor.membership.AsksInsideActors;
import io.murmur.rules.fixtures.actor.membership.BlocksAnActor;
import io.murmur.rules.fixtures.actor.membership.IsAnActorAnyoneMakes;
import io.murmur.rules.fixtures.actor.membership.IsAnActorThatIsOpen;
import io.murmur.rules.fixtures.actor.membership.IsAnActorWithoutCommands;
import io.murmur.rules.fixtures.actor.membership.MatchesOnOutputs;
import io.murmur.rules.fixtures.client.SeesPekko;
import io.murmur.rules.fixtures.cluster.ring.AsksTheClock;
import io.murmur.rules.fixtures.cluster.ring.AsksTheSystem;
import io.murmur.rules.fixtures.cluster.ring.DrawsANumber;
import io.murmur.rules.fixtures.cluster.ring.MakesARandomOrder;
import io.murmur.rules.fixtures.cluster.ring.SeesTheValues;
import io.murmur.rules.fixtures.cluster.ring.Synchronizes;
import io.murmur.rules.fixtures.cluster.ring.ThrowsAChecked;
import io.murmur.rules.fixtures.cluster.ring.UsesAFuture;
import io.murmur.rules.fixtures.cluster.ring.UsesAHashMap;
import io.murmur.rules.fixtures.leaderless.value.SeesTheRing;
import io.murmur.rules.fixtures.nowhere.LivesNowhere;
import io.murmur.rules.fixtures.storage.ChangesAStatic;
import io.murmur.rules.fixtures.storage.InheritsFromUs;
import io.murmur.rules.fixtures.storage.Prints;
import io.murmur.rules.fixtures.storage.PrintsAStackTrace;
import io.murmur.rules.fixtures.storage.Reflects;
import io.murmur.rules.fixtures.storage.SeesTheNode;
import io.murmur.rules.fixtures.storage.Sleeps;
import io.murmur.rules.fixtures.storage.TakesAnOptional;
import io.murmur.rules.fixtures.transport.wire.SeesMicrometer;
import io.murmur.rules.fixtures.transport.wire.SeesNetty;
import io.murmur.rules.fixtures.transport.wire.SeesPekkoHttp;
import io.murmur.rules.fixtures.transport.wire.SeesPicocli;
import io.murmur.rules.fixtures.transport.wire.SeesRocksDb;
import io.murmur.rules.fixtures.transport.wire.SwitchesASafeguardOff;
import io.murmur.rules.fixtures.transport.wire.UsesTheReceptionist;
import java.util.List;
import java.util.function.Function;

/// One rule about dependencies and calls.
///
/// @param name the name shown in test reports
/// @param factory creates the rule for the modules below a root package
/// @param fixtures the classes that the rule must reject
record Rule(String name, Function<String, ArchRule> factory, List<Class<?>> fixtures) {

    /// Returns all rules.
    static List<Rule> all() {
        return List.of(
                rule(ModuleRules::everyClassHasAModule, LivesNowhere.class),
                rule(
                        ModuleRules::modulesUseOnlyAllowedModules,
                        SeesTheValues.class,
                        SeesTheNode.class,
                        PeeksIntoMembership.class),
                rule(ModuleRules::modulesFormNoCycle, SeesTheRing.class),
                rule(ModuleRules::rocksDbStaysInStorage, SeesRocksDb.class),
                rule(ModuleRules::nettyStaysInConnectionModules, SeesNetty.class),
                rule(ModuleRules::pekkoHttpStaysInItsServer, SeesPekkoHttp.class),
                rule(ModuleRules::micrometerStaysInMetrics, SeesMicrometer.class),
                rule(ModuleRules::picocliStaysInTheCommandLine, SeesPicocli.class),
                rule(ModuleRules::clientDoesNotUsePekko, SeesPekko.class),
                rule(ModuleRules::noToolsThatNeedClusterConvergence, UsesTheReceptionist.class),
                rule(CoreRules::coreUsesOnlyPureJdkTypes, UsesAFuture.class),
                rule(
                        CoreRules::coreUsesNoClockAndNoRandomness,
                        AsksTheClock.class,
                        DrawsANumber.class,
                        MakesARandomOrder.class),
                rule(CoreRules::coreUsesSystemOnlyForArraycopy, AsksTheSystem.class),
                rule(CoreRules::coreUsesHashMapOnlyInLookupTable, UsesAHashMap.class),
                rule(CoreRules::coreDeclaresNoCheckedExceptions, ThrowsAChecked.class),
                rule(CoreRules::coreHasNoSynchronizedMethods, Synchronizes.class),
                rule(ActorRules::actorsAreFinalTopLevelClasses, IsAnActorThatIsOpen.class),
                rule(ActorRules::actorsAreCreatedByStaticCreate, IsAnActorAnyoneMakes.class),
                rule(ActorRules::actorsDeclareTheirCommands, IsAnActorWithoutCommands.class),
                rule(ActorRules::onlyServersUseAsk, AsksInsideActors.class),
                rule(ActorRules::actorsDoNotBlock, BlocksAnActor.class),
                rule(ActorRules::onlyRunnersMatchOnOutputs, MatchesOnOutputs.class),
                rule(CodeRules::optionalIsOnlyReturned, TakesAnOptional.class),
                rule(CodeRules::staticFieldsAreFinal, ChangesAStatic.class),
                rule(CodeRules::noInheritanceBetweenOurClasses, InheritsFromUs.class),
                rule(CodeRules::noReflection, Reflects.class),
                rule(CodeRules::onlyTheCommandLinePrints, Prints.class),
                rule(CodeRules::noPrintedStackTraces, PrintsAStackTrace.class),
                rule(CodeRules::noSleep, Sleeps.class),
                rule(CodeRules::onlyTheSimulatorSwitchesSafeguardsOff, SwitchesASafeguardOff.class));
    }

    private static Rule rule(Function<String, ArchRule> factory, Class<?>... fixtures) {
        return new Rule(factory.apply("any").getDescription(), factory, List.of(fixtures));
    }

    /// Returns the rule for the modules below `root`.
    ArchRule under(String root) {
        return factory.apply(root);
    }

    @Override
    public String toString() {
        return name;
    }
}
