// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.kmirrord.cli.base.io.Json;
import java.util.ArrayList;
import java.util.List;

/** Lists the fields that Jackson writes for a type, each as {@code .path.to[].field TYPE}. */
final class JsonFields {
    private static final ObjectMapper MAPPER = Json.MAPPER;

    private JsonFields() {}

    static List<String> of(Class<?> document) {
        List<String> fields = new ArrayList<>();
        add("", MAPPER.constructType(document), fields);
        return fields;
    }

    private static void add(String path, JavaType type, List<String> fields) {
        if (type.isMapLikeType()) {
            add(path + ".*", type.getContentType(), fields);
        } else if (type.isContainerType()) {
            add(path + "[]", type.getContentType(), fields);
        } else if (type.isEnumType()) {
            fields.add(path + " string");
            for (Object constant : type.getRawClass().getEnumConstants()) {
                fields.add(path + " = " + MAPPER.valueToTree(constant).asText());
            }
        } else if (type.isRecordType()) {
            for (BeanPropertyDefinition field :
                    MAPPER.getSerializationConfig().introspect(type).findProperties()) {
                if (field.couldSerialize()) {
                    add(path + "." + field.getName(), field.getAccessor().getType(), fields);
                }
            }
        } else if (type.hasRawClass(boolean.class) || type.hasRawClass(Boolean.class)) {
            fields.add(path + " boolean");
        } else {
            fields.add(path + (type.isPrimitive() || type.isTypeOrSubTypeOf(Number.class) ? " number" : " string"));
        }
    }
}
