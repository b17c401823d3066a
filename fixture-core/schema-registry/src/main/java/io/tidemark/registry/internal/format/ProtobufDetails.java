package io.tidemark.registry.internal.format;

import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parts of a .proto file that its descriptor leaves out: options, reserved numbers, extensions and services. They
 * form a tree of names, which is equal for every order and notation.
 */
record ProtobufDetails(Map<String, ProtobufDetails> children) {
    static ProtobufDetails of(ProtobufText text) {
        ProtobufDetails file = new ProtobufDetails(new HashMap<>());
        file.addOption(text, text.tree().getOptions());
        text.tree().getTypes().forEach(type -> file.addType(text, type));
        text.tree().getExtendDeclarations().forEach(extend -> file.addExtend(text, extend));
        text.tree()
                .getServices()
                .forEach(service -> file.child(service.getName()).addService(text, service));
        return file;
    }

    private ProtobufDetails child(String name) {
        return children.computeIfAbsent(name, missing -> new ProtobufDetails(new HashMap<>()));
    }

    private void addType(ProtobufText text, TypeElement type) {
        if (ProtobufText.isMapEntry(type)) {
            return;
        }
        ProtobufDetails own = child(type.getName());
        own.addOption(text, type.getOptions());
        type.getNestedTypes().forEach(nested -> own.addType(text, nested));
        if (type instanceof MessageElement message) {
            ProtobufDescriptors.fieldsOf(message)
                    .forEach(field -> own.child(field.getName()).addOption(text, field.getOptions()));
            message.getOneOfs().forEach(oneOf -> own.child(oneOf.getName()).addOption(text, oneOf.getOptions()));
            message.getReserveds().forEach(reserved -> own.addRanges(text, "reserved ", reserved.getValues()));
            message.getExtensions().forEach(range -> own.addRanges(text, "extensions ", range.getValues()));
            message.getExtendDeclarations().forEach(extend -> own.addExtend(text, extend));
        } else if (type instanceof EnumElement values) {
            values.getConstants().forEach(value -> own.child(value.getName()).addOption(text, value.getOptions()));
            values.getReserveds().forEach(reserved -> own.addRanges(text, "reserved ", reserved.getValues()));
        }
    }

    private void addRanges(ProtobufText text, String keyword, List<?> values) {
        values.forEach(value -> child(keyword + text.string(value instanceof Integer ? value + ".." + value : value)));
    }

    private void addExtend(ProtobufText text, ExtendElement extend) {
        for (FieldElement field : extend.getFields()) {
            child("extend " + simple(extend.getName()))
                    .child(simple(field.getType()) + " " + field.getName() + " " + field.getTag())
                    .addOption(text, field.getOptions());
        }
    }

    private void addService(ProtobufText text, ServiceElement service) {
        addOption(text, service.getOptions());
        for (RpcElement rpc : service.getRpcs()) {
            child(rpc.getName())
                    .child(rpc.getRequestStreaming() + " " + simple(rpc.getRequestType()))
                    .child(rpc.getResponseStreaming() + " " + simple(rpc.getResponseType()))
                    .addOption(text, rpc.getOptions());
        }
    }

    /** {@code (a).b = 1} and {@code (a) = {b: 1}} lead to the same tree. */
    private void addOption(ProtobufText text, Object value) {
        switch (value) {
            case OptionElement option ->
                child("option " + simple(option.getName())).addOption(text, option.getValue());
            case Map<?, ?> members ->
                members.forEach((name, member) ->
                        child("option " + simple(name.toString())).addOption(text, member));
            case List<?> elements -> elements.forEach(element -> addOption(text, element));
            case OptionElement.OptionPrimitive primitive -> addOption(text, primitive.getValue());
            default -> child(text.string(value).value());
        }
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
