package io.evenkeel.topology.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoredTablesTest {

    private record Value(int number) {}

    private final TreeMap<String, byte[]> store = new TreeMap<>();

    private void write(String key, byte @Nullable [] value) {
        if (value == null) {
            store.remove(key);
        } else {
            store.put(key, value);
        }
    }

    private static Table<Value> values(Tables tables) {
        return tables.table("value", Value.class);
    }

    @Test
    void aNewProcessReadsWhatWasWritten() {
        // Given
        var tables = new Tables();
        var values = values(tables);
        values.put("a", new Value(1));
        values.put("b/c", new Value(2));
        values.put("gone", new Value(3));
        StoredTables.save(tables, this::write);
        values.remove("gone");
        values.put("a", new Value(4));
        StoredTables.save(tables, this::write);
        // When
        var next = new Tables();
        var read = values(next);
        StoredTables.load(next, StoredRows.in(store));
        // Then
        assertThat(read.rows()).isEqualTo(Map.of("a", new Value(4), "b/c", new Value(2)));
        assertThat(read.takeChanges()).isEmpty();
    }

    @Test
    void onlyChangedRowsAreWritten() {
        // Given
        var tables = new Tables();
        var values = values(tables);
        values.put("a", new Value(1));
        StoredTables.save(tables, this::write);
        store.remove("value/a");
        // When
        values.putUnsaved("a", new Value(2));
        values.put("b", new Value(3));
        StoredTables.save(tables, this::write);
        // Then
        assertThat(store).containsOnlyKeys("value/b");
    }

    @Test
    void aChangelogIsReadByTheNameOfTheTable() {
        var entries = new TreeMap<>(Map.of("value/a", StateJson.write(new Value(1)), "value/z/9",
                StateJson.write(new Value(2)), "valuer/b", StateJson.write(new Value(3)), "policy", new byte[0]));
        var tables = new Tables();
        var values = values(tables);
        StoredTables.load(tables, StoredRows.in(entries));
        assertThat(values.rows()).isEqualTo(Map.of("a", new Value(1), "z/9", new Value(2)));
    }
}
