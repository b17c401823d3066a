package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.instances.SocketWatch.Bypass;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.engine.sockets.Peer;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.InstanceThreads;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Asks about each server to which the application writes without its gateway. Thread-safe. */
public final class Bypasses implements RunScope.Part {
    public static final String SUBJECT = "connections past the proxy";

    /** The advice of a verdict. A replay has other means. */
    private static final String HOW_TO_ROUTE =
            "give it instance.jdbcUrl(name, url) for a database and instance.addressOf(name, host, port) for another service, or pass"
                    + " \"tidemark.route.<name>=<property with the address>\" to SpringBootPipeline";

    private static final String IS_HARMLESS = "Is it harmless if a fault loses or repeats these requests?";

    /** From here on the system chooses ports, so they differ from run to run. */
    private static final int FIRST_FREE_PORT = 32_768;

    private static final Pattern SEVERAL_PORTS = Pattern.compile(SUBJECT + " to (\\d{1,5}) ports of (.*)");

    private final SocketWatch watch;
    private final boolean isOfReplay;
    private final String howToRoute;
    private final Set<String> assumptions = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> infrastructure = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> direct = ConcurrentHashMap.newKeySet();
    private final Map<String, String> unrouted = new ConcurrentSkipListMap<>();
    private final Set<String> databases = ConcurrentHashMap.newKeySet();
    private volatile boolean hasProcess;

    private Bypasses(SocketWatch watch, boolean isOfReplay, String howToRoute) {
        this.howToRoute = howToRoute;
        this.watch = watch;
        this.isOfReplay = isOfReplay;
    }

    /** Returns those of a run; empty if its connections are not watched. */
    public static Optional<Bypasses> of(RunScope scope) {
        return scope.findsServices()
                ? Optional.of(scope.part(
                        Bypasses.class, "", () -> new Bypasses(new SocketWatch(scope.cluster()), false, HOW_TO_ROUTE)))
                : Optional.empty();
    }

    /** Lets the replays of a test go on with the watch of its own run. */
    public static Bypasses ofReplays(RunScope scope, SocketWatch watch, String howToRoute) {
        return scope.part(Bypasses.class, "", () -> new Bypasses(watch, true, howToRoute));
    }

    public void onRoute(InetSocketAddress service, InetSocketAddress proxy) {
        watch.onRoute(service, proxy);
    }

    /** Notes a service that gets a route as soon as the application reads its address. */
    public void onRoutable(InetSocketAddress service) {
        watch.onRoutable(service);
    }

    /** Notes a server that is kept off the proxy, because it takes telemetry, or is a registry or a token issuer. */
    public void onInfrastructure(InetSocketAddress server) {
        infrastructure.add(server);
    }

    /** Notes a server that the user keeps off the proxy. */
    public void onDirect(InetSocketAddress server) {
        direct.add(server);
    }

    /** Notes a service whose address a framework could not replace. */
    public void onUnrouted(String service, String reason) {
        unrouted.put(service, reason);
    }

    /** Notes a database. Its URL shows whether it is routed, so it needs no question from here. */
    public void onDatabase(String name) {
        databases.add(name);
    }

    public Optional<WatchedInstance> watch(Gateway gateway, boolean isProcess) {
        if (isProcess) {
            hasProcess = true;
            return Optional.empty();
        }
        return Optional.of(watch.watch(gateway));
    }

    /**
     * Returns a question for each server outside the test's cluster that the application has written to until now, and for those at which the
     * watch cannot look.
     *
     * @param answered the differences that the test has named. One for several ports also covers the first of them
     * @param counts chooses among the servers
     */
    public List<Question> unanswered(Set<String> answered, Predicate<Peer> counts) {
        List<Question> open = new ArrayList<>();
        byTarget(watch.bypasses()).forEach((target, found) -> {
            List<Bypass> others = unexplained(found);
            if (others.stream()
                            .map(Bypass::server)
                            .anyMatch(server -> !watch.isOfCluster(server) && counts.test(server))
                    && answered.stream().noneMatch(line -> coversPorts(line, target, others.size()))) {
                open.add(question(target, others));
            }
        });
        open.addAll(blindSpots());
        open.removeIf(question -> answered.contains(question.difference()));
        return open;
    }

    private static boolean coversPorts(String line, String host, int count) {
        Matcher ports = SEVERAL_PORTS.matcher(line);
        return ports.matches() && ports.group(2).equals(host) && Integer.parseInt(ports.group(1)) >= count;
    }

    @Override
    public void report(Coverage coverage) {
        byTarget(watch.bypasses()).forEach((target, found) -> ask(coverage, target, found));
        blindSpots().forEach(coverage::ask);
        if (!isOfReplay) {
            // A replay repeats what the test has arranged, also a service that is down.
            unreached()
                    .forEach(service -> coverage.ask(new Question(
                            "requests that never reach " + service,
                            "The application tries to reach " + service
                                    + " while it works on its input, but nothing accepts connections at that address. So no request"
                                    + " to it was compared. Start that service, or correct its address",
                            IS_HARMLESS)));
        }
        if (!InstanceThreads.areKnown()) {
            notWatched(coverage, "the threads of an instance cannot be told from others in this JVM");
        }
        if (hasProcess) {
            notWatched(
                    coverage,
                    "those of a process are not seen. Give it every address from instance.addressOf(...) or instance.jdbcUrl(...)");
        }
        if (hasUnseenThreads()) {
            notWatched(coverage, "those of Reactor and of Netty's native transports are not seen");
        }
    }

    private void notWatched(Coverage coverage, String why) {
        notChecked(coverage, SUBJECT, why, "the application has no unnoticed " + SUBJECT + "; " + why);
    }

    /** A verdict lists a limit as not checked, and a replay as what it relies on. */
    private void notChecked(Coverage coverage, String what, String why, String assumption) {
        if (isOfReplay) {
            assumptions.add(assumption);
        } else {
            coverage.notChecked(what, why);
        }
    }

    /** Returns what the replays rely on, as far as {@link #report} has found it. */
    public Set<String> assumptions() {
        return Set.copyOf(assumptions);
    }

    private boolean hasUnseenThreads() {
        return watch.instances().stream().anyMatch(WatchedInstance::hasUnseenThreads);
    }

    private List<Question> blindSpots() {
        List<Question> questions = new ArrayList<>();
        if (!watch.instances().isEmpty()) {
            watch.failure()
                    .ifPresent(failure -> questions.add(new Question(
                            "unseen " + SUBJECT,
                            "The test could not watch the connections of the application, because the JDK's Flight Recorder does not work here: "
                                    + failure,
                            "Does the application reach all its services through the proxy?")));
        }
        unrouted.forEach((service, reason) -> {
            if (!databases.contains(service) && hasUnseenThreads()) {
                questions.add(new Question(
                        SUBJECT + " to " + service,
                        "The address of " + service
                                + " could not be replaced with that of the proxy, and Netty's native"
                                + " transport hides whether the application writes there. " + reason,
                        IS_HARMLESS));
            }
        });
        return questions;
    }

    /** Returns the routed services that the application has needed for its input, and has never reached. */
    private Set<String> unreached() {
        Set<String> services = new TreeSet<>();
        watch.instances()
                .forEach(instance -> instance.activity.unreached().forEach((service, times) -> {
                    if (times.stream().anyMatch(time -> instance.isRunningAt(time) && instance.hasInputAt(time))) {
                        services.add(service);
                    }
                }));
        services.removeIf(
                service -> watch.instances().stream().anyMatch(instance -> instance.activity.hasReached(service)));
        return services;
    }

    private static Map<String, List<Bypass>> byTarget(List<Bypass> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        bypass -> bypass.server().port() < FIRST_FREE_PORT
                                ? bypass.server().toString()
                                : bypass.server().host(),
                        TreeMap::new,
                        Collectors.toList()));
    }

    private List<Bypass> unexplained(List<Bypass> found) {
        return found.stream()
                .filter(bypass -> !bypass.server().isAmong(infrastructure)
                        && !bypass.server().isAmong(direct))
                .toList();
    }

    /** The line of a test may count the ports that need no answer too. */
    private void ask(Coverage coverage, String target, List<Bypass> found) {
        if (coverage.allows(question(target, found).difference())) {
            coverage.ask(question(target, found));
            return;
        }
        for (Bypass bypass : found) {
            if (bypass.server().isAmong(direct)) {
                coverage.notChecked("the servers in tidemark.direct", "they are kept off the proxy");
            } else if (bypass.server().isAmong(infrastructure)) {
                notChecked(
                        coverage,
                        "telemetry, registries and token issuers",
                        "they are kept off the proxy",
                        "metrics, traces and requests to registries and token issuers may be lost or repeated. They get no faults, and are not compared");
            }
        }
        List<Bypass> others = unexplained(found);
        if (!others.isEmpty()) {
            coverage.ask(question(target, others));
        }
    }

    private Question question(String target, List<Bypass> found) {
        // The count lets an answer cover no service that is added later.
        String ports = found.getFirst().server().port() < FIRST_FREE_PORT
                ? ""
                : found.size() == 1 ? "a port of " : found.size() + " ports of ";
        return new Question(
                SUBJECT + " to " + ports + target,
                "The application sends data to "
                        + found.stream().map(Bypass::toString).collect(Collectors.joining(" and "))
                        + " without the proxy, so no fault reaches these requests, and they are not compared. To check them, "
                        + howToRoute,
                IS_HARMLESS);
    }

    @Override
    public void close() {
        watch.close();
    }
}
