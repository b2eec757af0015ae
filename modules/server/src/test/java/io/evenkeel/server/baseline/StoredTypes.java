package io.evenkeel.server.baseline;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.state.Tables;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shape of what Evenkeel stores as JSON: for each store its tables, for each record its fields, and for each enum
 * or sealed type its cases.
 */
final class StoredTypes {

    /** Ends the type of a member that may be missing. */
    private static final String OPTIONAL = "?";

    private final SortedMap<String, Map<String, String>> members = new TreeMap<>();

    Map<String, Map<String, String>> members() {
        return members;
    }

    StoredTypes addStore(String name, Tables tables) {
        var own = new TreeMap<String, String>();
        tables.all().forEach(table -> own.put(table.name(), add(table.type()) + OPTIONAL));
        members.put("store " + name, own);
        return this;
    }

    /** Returns its name. */
    String add(Type type) {
        if (type instanceof ParameterizedType generic) {
            return add(generic.getRawType()) + Stream.of(generic.getActualTypeArguments()).map(this::add).toList();
        }
        var plain = (Class<?>) type;
        String name = plain.getName().replaceFirst(".*\\.", "");
        var own = new TreeMap<String, String>();
        if (plain.getName().startsWith("io.evenkeel") && members.putIfAbsent(name, own) == null) {
            describe(plain, own);
        }
        return name;
    }

    private void describe(Class<?> type, Map<String, String> own) {
        if (type.isRecord()) {
            for (var field : type.getRecordComponents()) {
                own.put(field.getName(), add(field.getGenericType())
                        + (field.getAnnotatedType().isAnnotationPresent(Nullable.class) ? OPTIONAL : ""));
            }
        } else if (type.isEnum()) {
            String kind = type == GateName.class ? "constant" + OPTIONAL : "constant";
            Stream.of(type.getEnumConstants()).forEach(constant -> own.put(((Enum<?>) constant).name(), kind));
        } else {
            Stream.of(Objects.requireNonNull(type.getPermittedSubclasses(), type + " is no record"))
                    .forEach(each -> own.put(each.getSimpleName(), add(each)));
        }
    }

    /**
     * Readers ignore what they do not know, and get null for what is missing. So only an optional member may be added.
     */
    static List<String> conflicts(Map<String, Map<String, String>> baseline, Map<String, Map<String, String>> present) {
        var conflicts = new ArrayList<String>();
        baseline.forEach((type, before) -> {
            var now = present.getOrDefault(type, Map.of());
            before.forEach((member, was) -> {
                if (!was.equals(now.get(member))) {
                    conflicts.add(type + "." + member + " was " + was + ", and is " + now.getOrDefault(member, "gone"));
                }
            });
            now.forEach((member, is) -> {
                if (!before.containsKey(member) && !is.endsWith(OPTIONAL)) {
                    conflicts.add(type + "." + member + " is new, but neither a table nor a @Nullable field");
                }
            });
        });
        return conflicts;
    }
}
