package io.tidemark.broker.faults.request;

import io.tidemark.broker.faults.request.MessageFields.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A list in a request for whose elements the answer has a list of results.
 *
 * @param name the name of the field
 * @param items the elements; empty if the request has none
 * @param elementType the type of the elements
 */
record RequestList(String name, List<?> items, Class<?> elementType) {
    /**
     * Returns the lists of a request that belong to a list of the answer: those with the same name, or else those whose
     * elements share a field with the elements of the answer.
     */
    static List<RequestList> of(List<Object> asked, Field answerList) {
        List<RequestList> all = new ArrayList<>();
        // The innermost struct contains the lists in question; outer ones only provide names.
        collect(asked.getFirst(), all);
        List<RequestList> same = all.stream()
                .filter(list -> list.name().equals(answerList.name()))
                .toList();
        if (!same.isEmpty()) {
            return same;
        }
        Set<String> answerNames = names(answerList.elementType());
        List<RequestList> sharing = all.stream()
                .filter(list -> MessageFields.isStruct(list.elementType())
                        ? !disjoint(answerNames, names(list.elementType()))
                        : isNamedIn(list.name(), answerNames))
                .toList();
        return sharing.isEmpty() && all.size() == 1 ? all : sharing;
    }

    private static void collect(Object struct, List<RequestList> into) {
        for (Field field : MessageFields.of(struct.getClass())) {
            // Topics that are removed from a fetch session have no results.
            if (field.isList() && !field.name().startsWith("forgotten")) {
                Object value = field.in(struct);
                List<?> items = value == null ? List.of() : (List<?>) value;
                into.add(new RequestList(field.name(), items, field.elementType()));
            }
        }
        if (into.stream().noneMatch(list -> MessageFields.isStruct(list.elementType()))) {
            return;
        }
        // Some answers have one level of nesting less than their requests.
        List<RequestList> deeper = new ArrayList<>();
        for (RequestList list : List.copyOf(into)) {
            for (Object item : list.items()) {
                if (MessageFields.isStruct(item.getClass())) {
                    collect(item, deeper);
                }
            }
        }
        into.addAll(deeper.stream()
                .filter(list -> !list.name().startsWith("partition"))
                .toList());
    }

    private static Set<String> names(Class<?> struct) {
        return MessageFields.of(struct).stream()
                .filter(field -> !field.isList())
                .flatMap(field -> FieldAliases.of(field.name()).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean disjoint(Set<String> some, Set<String> others) {
        return others.stream().noneMatch(some::contains);
    }

    /**
     * Returns true if the name of a list matches a field name, for example {@code topicNames} and {@code topicName}, or
     * {@code groups} and {@code groupId}.
     */
    private static boolean isNamedIn(String list, Set<String> names) {
        String lower = list.toLowerCase(Locale.ROOT);
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).anyMatch(name -> {
            String stem = name.endsWith("id") ? name.substring(0, name.length() - 2) : name;
            return lower.startsWith(stem) || lower.endsWith(stem + "s");
        });
    }
}
