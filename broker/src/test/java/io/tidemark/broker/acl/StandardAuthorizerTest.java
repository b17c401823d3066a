package io.tidemark.broker.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.Uuid;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StandardAuthorizerTest {
    private static final int ACL_SETS = 3000;
    private static final int QUESTIONS = 25;

    private static final List<ResourceType> TYPES =
            List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.CLUSTER, ResourceType.TRANSACTIONAL_ID);
    private static final List<String> NAMES = List.of("*", "o", "or", "orders", "orders-1", "hard", "bills", "b");
    private static final List<String> PRINCIPALS = List.of("User:*", "User:billing", "User:b", "User:ANONYMOUS");
    private static final List<String> HOSTS = List.of(
            "*",
            "10.1.2.3",
            "10.0.0.0/8",
            "10.1.2.0/25",
            "10.1.2.3/32",
            "127.0.0.1",
            "0.0.0.0/0",
            "fd00::/8",
            "10/8",
            "x/9");
    private static final List<String> CLIENT_HOSTS =
            List.of("10.1.2.3", "10.1.2.200", "127.0.0.1", "192.168.0.1", "fd00::5", "::1");
    private static final List<AclOperation> OPERATIONS =
            List.of(AclOperation.values()).subList(AclOperation.ALL.ordinal(), AclOperation.values().length);

    private final StandardAuthorizer authorizer =
            new StandardAuthorizer(Set.of(new KafkaPrincipal("User", "root")), false);

    @Test
    void decidesLikeKafkaOnRandomAcls() throws UnknownHostException {
        Set<Boolean> decisions = new HashSet<>();
        for (int seed = 0; seed < ACL_SETS; seed++) {
            comparesWithKafka(randomOf(seed), seed, decisions);
        }
        assertThat(decisions).as("decisions that only an ACL can have made").containsOnly(true, false);
    }

    /** The first number of a {@link Random} is nearly the same for all small seeds. */
    private static Random randomOf(int seed) {
        return new Random(seed * 7_919L);
    }

    private static void comparesWithKafka(Random random, int seed, Set<Boolean> decisions) throws UnknownHostException {
        boolean allowsUnprotected = random.nextInt(4) == 0;
        Set<Acl> different = new LinkedHashSet<>();
        for (int i = random.nextInt(12); i > 0; i--) {
            different.add(new Acl(
                    pick(random, TYPES),
                    pick(random, NAMES),
                    random.nextBoolean() ? PatternType.LITERAL : PatternType.PREFIXED,
                    pick(random, PRINCIPALS),
                    random.nextBoolean() ? Acl.WILDCARD : pick(random, HOSTS),
                    pick(random, OPERATIONS),
                    random.nextInt(3) == 0 ? Permission.DENY : Permission.ALLOW));
        }
        List<Acl> acls = List.copyOf(different);
        StandardAuthorizer ours = new StandardAuthorizer(Set.of(new KafkaPrincipal("User", "root")), allowsUnprotected);
        AclSet set =
                AclSet.of(acls.stream().map(acl -> acl.toRecord(new Uuid(1, 1))).toList());
        KafkaAuthorizer kafka = new KafkaAuthorizer(acls, allowsUnprotected);

        for (int i = 0; i < QUESTIONS; i++) {
            KafkaPrincipal principal = new KafkaPrincipal("User", pick(random, List.of("billing", "b", "root", "x")));
            InetAddress address = InetAddress.getByName(pick(random, CLIENT_HOSTS));
            String host = address.getHostAddress();
            // ALL is an operation of ACLs only.
            AclOperation operation = pick(random, OPERATIONS.subList(1, OPERATIONS.size()));
            ResourceType type = pick(random, TYPES);
            String name = pick(random, List.of("o", "orders", "orders-1", "orders-12", "hardcode", "bills", "z"));

            boolean isAllowed =
                    ours.decide(set, principal, host, operation, type, name).isAllowed();
            if (isAllowed != allowsUnprotected && !principal.name().equals("root")) {
                decisions.add(isAllowed);
            }
            assertThat(isAllowed)
                    .as("seed %s: %s %s on %s %s from %s with %s", seed, principal, operation, type, name, host, acls)
                    .isEqualTo(kafka.allows(principal, address, operation, type, name));
            assertThat(ours.allowsAny(set, principal, host, operation, type))
                    .as("seed %s: %s %s on any %s from %s with %s", seed, principal, operation, type, host, acls)
                    .isEqualTo(kafka.allowsAny(principal, address, operation, type));
        }
    }

    @Test
    void filtersLikeKafka() {
        int matches = 0;
        for (int seed = 0; seed < ACL_SETS; seed++) {
            Random random = randomOf(seed);
            Acl acl = new Acl(
                    pick(random, TYPES),
                    pick(random, NAMES),
                    random.nextBoolean() ? PatternType.LITERAL : PatternType.PREFIXED,
                    pick(random, PRINCIPALS),
                    pick(random, HOSTS),
                    pick(random, OPERATIONS),
                    random.nextBoolean() ? Permission.DENY : Permission.ALLOW);
            AclFilter filter = new AclFilter(
                    random.nextBoolean() ? ResourceType.ANY : pick(random, TYPES),
                    random.nextInt(4) == 0 ? null : pick(random, NAMES),
                    pick(
                            random,
                            List.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED)),
                    random.nextBoolean() ? null : pick(random, PRINCIPALS),
                    random.nextBoolean() ? null : pick(random, HOSTS),
                    random.nextBoolean() ? AclOperation.ANY : pick(random, OPERATIONS),
                    random.nextBoolean() ? Permission.ANY : Permission.ALLOW);

            assertThat(filter.matches(acl))
                    .as("seed %s: %s and %s", seed, filter, acl)
                    .isEqualTo(KafkaAuthorizer.filter(filter)
                            .matches(KafkaAuthorizer.acl(acl).toBinding()));
            matches += filter.matches(acl) ? 1 : 0;
        }
        assertThat(matches).as("filters that match").isStrictlyBetween(0, ACL_SETS);
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** KAFKA-13697: ALL was once compared literally. */
    @Test
    void allowsEveryOperationByAll() {
        assertThat(decide(AclOperation.DESCRIBE, acl(AclOperation.ALL, Permission.ALLOW))
                        .isAllowed())
                .isTrue();
    }

    @Test
    void describesATopicWhoseReadIsDenied() {
        AclSet acls = acls(acl(AclOperation.READ, Permission.DENY), acl(AclOperation.WRITE, Permission.ALLOW));

        assertThat(decide(AclOperation.DESCRIBE, acls).isAllowed()).isTrue();
        assertThat(decide(AclOperation.READ, acls))
                .isEqualTo(new Verdict(false, "denied by the ACL [DENY User:billing READ on topic orders from *]"));
    }

    @Test
    void saysThatNoAclAllows() {
        assertThat(decide(AclOperation.READ, acls())).isEqualTo(new Verdict(false, "no ACL allows it"));
    }

    @Test
    void explainsInvalidRanges() {
        assertThat(HostRange.problem("10.0.0.0/8")).isNull();
        assertThat(HostRange.problem("fd00::/8")).isNull();
        assertThat(HostRange.problem("10.0.0.0/33")).contains("expected 0 to 32");
        assertThat(HostRange.problem("localhost/8")).contains("expected a range such as 10.0.0.0/8");
    }

    private Verdict decide(AclOperation operation, Acl acl) {
        return decide(operation, acls(acl));
    }

    private Verdict decide(AclOperation operation, AclSet acls) {
        return authorizer.decide(
                acls, new KafkaPrincipal("User", "billing"), "127.0.0.1", operation, ResourceType.TOPIC, "orders");
    }

    private static AclSet acls(Acl... acls) {
        return AclSet.of(
                List.of(acls).stream().map(acl -> acl.toRecord(new Uuid(1, 1))).toList());
    }

    private static Acl acl(AclOperation operation, Permission permission) {
        return new Acl(
                ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:billing", Acl.WILDCARD, operation, permission);
    }
}
