package io.evenkeel.topology.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.notification.NotificationState;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * State is stored as JSON, so a table, a field or a constant that is renamed loses its value at the next upgrade. After
 * a change that old state survives, copy target/stored-fields.txt to the resources.
 */
class StoredFieldsTest {

    private final SortedSet<String> lines = new TreeSet<>();
    private final Set<Type> seen = new HashSet<>();

    @Test
    void theNamesOfTablesFieldsAndConstantsStayTheSame() throws IOException {
        var stores = Map.of("health", new ClusterHealth(new ClusterId("primary")).tables(), "decision",
                new DecisionState(_ -> 0).tables(), "alert", new AlertState(_ -> 0).tables(), "notification",
                new NotificationState().tables());
        stores.forEach((store, tables) -> tables.all().forEach(table -> {
            lines.add(store + "/" + table.name() + ": " + table.type().getSimpleName());
            visit(table.type());
        }));
        Files.write(Path.of("target/stored-fields.txt"), lines);
        assertThat(lines)
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/stored-fields.txt")));
    }

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> plain && plain.getName().startsWith("io.evenkeel") && seen.add(plain)) {
            describe(plain);
        }
    }

    private void describe(Class<?> type) {
        String name = type.getName().substring(type.getPackageName().length() + 1);
        if (type.isRecord()) {
            var fields = List.of(type.getRecordComponents());
            lines.add(name + " " + fields.stream().map(RecordComponent::getName).toList());
            fields.forEach(field -> visit(field.getGenericType()));
        } else if (type.isEnum()) {
            lines.add(name + " "
                    + Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName).toList());
        } else {
            Stream.of(Objects.requireNonNull(type.getPermittedSubclasses(), name + " is no record"))
                    .forEach(this::visit);
        }
    }
}
