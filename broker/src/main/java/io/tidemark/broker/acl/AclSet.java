package io.tidemark.broker.acl;

import io.tidemark.broker.protocol.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** All ACLs of a cluster, indexed by the names of their resources. Immutable. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class AclSet {
    public static final AclSet EMPTY = of(List.of());

    private final List<Acl> all;
    private final Map<Pattern, List<Acl>> byPattern = new LinkedHashMap<>();
    private final int longestPrefix;

    private AclSet(List<Acl> all) {
        this.all = Collections.unmodifiableList(all);
        for (Acl acl : all) {
            byPattern
                    .computeIfAbsent(
                            new Pattern(acl.type(), acl.patternType(), acl.name()), pattern -> new ArrayList<>())
                    .add(acl);
        }
        this.longestPrefix = all.stream()
                .filter(acl -> acl.patternType() == PatternType.PREFIXED)
                .mapToInt(acl -> acl.name().length())
                .max()
                .orElse(0);
    }

    private record Pattern(ResourceType type, PatternType patternType, String name) {}

    public static AclSet of(Collection<AccessControlEntryRecord> records) {
        return new AclSet(records.stream().map(Acl::of).toList());
    }

    public List<Acl> all() {
        return all;
    }

    /** Passes on every ACL whose pattern matches the resource. */
    void forEachMatching(ResourceType type, String name, Consumer<Acl> consumer) {
        pass(new Pattern(type, PatternType.LITERAL, name), consumer);
        if (!name.equals(Acl.WILDCARD)) {
            pass(new Pattern(type, PatternType.LITERAL, Acl.WILDCARD), consumer);
        }
        // Clients choose the names in their requests, which may have 32,767 characters.
        int prefixes = Math.min(longestPrefix, name.length());
        for (int length = 1; length <= prefixes; length++) {
            pass(new Pattern(type, PatternType.PREFIXED, name.substring(0, length)), consumer);
        }
    }

    private void pass(Pattern pattern, Consumer<Acl> consumer) {
        byPattern.getOrDefault(pattern, List.of()).forEach(consumer);
    }
}
