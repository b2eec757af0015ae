package io.evenkeel.server.baseline;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.state.Tables;
import io.evenkeel.replication.rules.FailureCode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shape of what Evenkeel stores as JSON: for each store its tables, for each record its fields, and for each enum
 * or sealed type its cases.
 */
final class StoredTypes {

    /** Ends the type of a member that may be missing. */
    private static final String OPTIONAL = "?";
    /** Begins the type of a case of an enum or of a sealed type. */
    private static final String CASE = "case ";
    /** Its members are the stores, and the other places that have JSON. */
    private static final String ROOT = "stored";
    /** Their readers turn an unknown constant into UNKNOWN, so a new constant is compatible. */
    private static final Set<Class<?>> OPEN_ENUMS = Set.of(GateName.class, FailureCode.class);
    private static final Pattern WORD = Pattern.compile("[\\w$.]+");

    private final SortedMap<String, Map<String, String>> members = new TreeMap<>(Map.of(ROOT, new TreeMap<>()));
    private final Map<String, Class<?>> classes = new TreeMap<>();

    Map<String, Map<String, String>> members() {
        return members;
    }

    StoredTypes addStore(String name, Tables tables) {
        tables.all().forEach(table -> add(name + "/" + table.name(), table.type()));
        return this;
    }

    StoredTypes add(String place, Type type) {
        members.get(ROOT).put(place, add(type) + OPTIONAL);
        return this;
    }

    /** Returns its name. */
    private String add(Type type) {
        if (type instanceof ParameterizedType generic) {
            return add(generic.getRawType()) + Stream.of(generic.getActualTypeArguments()).map(this::add).toList();
        }
        var plain = (Class<?>) type;
        String name = nameOf(plain);
        var own = new TreeMap<String, String>();
        if (plain.getName().startsWith("io.evenkeel") && members.putIfAbsent(name, own) == null) {
            describe(plain, own);
        }
        return name;
    }

    /** The first class of a name is listed without its package. */
    private String nameOf(Class<?> type) {
        String name = type.getName().replaceFirst(".*\\.", "");
        return classes.computeIfAbsent(name, _ -> type) == type ? name : type.getName();
    }

    private void describe(Class<?> type, Map<String, String> own) {
        if (type.isRecord()) {
            for (var field : type.getRecordComponents()) {
                own.put(field.getName(), add(field.getGenericType())
                        + (field.getAnnotatedType().isAnnotationPresent(Nullable.class) ? OPTIONAL : ""));
            }
        } else if (type.isEnum()) {
            String kind = OPEN_ENUMS.contains(type) ? CASE + "constant" + OPTIONAL : CASE + "constant";
            Stream.of(type.getEnumConstants()).forEach(constant -> own.put(((Enum<?>) constant).name(), kind));
        } else {
            Stream.of(Objects.requireNonNull(type.getPermittedSubclasses(), type + " is no record"))
                    .forEach(each -> own.put(each.getSimpleName(), CASE + add(each)));
        }
    }

    /**
     * Readers ignore what they do not know, and get null for what is missing. So an optional member may be added. Types
     * are paired by where they are stored, because only the name of a case is in the JSON.
     *
     * @param unwritten cases and optional members, as {@code Type.member}, that one version knows and neither writes
     */
    static List<String> conflicts(Map<String, Map<String, String>> baseline, Map<String, Map<String, String>> present,
            Set<String> unwritten) {
        return new Comparison(baseline, present, unwritten, new HashSet<>()).ofTypes(ROOT, ROOT);
    }

    private record Comparison(Map<String, Map<String, String>> baseline, Map<String, Map<String, String>> present,
            Set<String> unwritten, Set<List<String>> seen) {

        List<String> ofTypes(String before, String now) {
            var conflicts = new ArrayList<String>();
            if (seen.add(List.of(before, now))) {
                var names = new TreeSet<>(baseline.get(before).keySet());
                names.addAll(present.get(now).keySet());
                names.forEach(name -> conflicts.addAll(
                        ofMember(now + "." + name, baseline.get(before).get(name), present.get(now).get(name))));
            }
            return conflicts;
        }

        private List<String> ofMember(String name, @Nullable String was, @Nullable String is) {
            if (was == null) {
                return is.endsWith(OPTIONAL) || isUnwritten(name, is) ? List.of() : List.of(name + " is new");
            }
            if (is == null) {
                return isUnwritten(name, was) ? List.of() : List.of(name + " is gone");
            }
            if (!shape(was, baseline).equals(shape(is, present))) {
                return List.of(name + " was " + was + ", and is " + is);
            }
            var now = ownTypes(is, present).iterator();
            return ownTypes(was, baseline).flatMap(before -> ofTypes(before, now.next()).stream()).toList();
        }

        private boolean isUnwritten(String name, String type) {
            return unwritten.contains(name) && (type.startsWith(CASE) || type.endsWith(OPTIONAL));
        }

        /** Without the names of our own types: {@code List[Fault]?} becomes {@code List[_]?}. */
        private static String shape(String type, Map<String, ?> own) {
            return WORD.matcher(type).replaceAll(word -> own.containsKey(word.group()) ? "_" : "$0");
        }

        private static Stream<String> ownTypes(String type, Map<String, ?> own) {
            return WORD.matcher(type).results().map(MatchResult::group).filter(own::containsKey);
        }
    }
}
