package io.evenkeel.core.state;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * All tables of one state machine. {@link #attempt} rolls them back together when a rule throws:
 *
 * <pre>
 * private final Tables tables = new Tables();
 * private final Table&lt;Fault&gt; faults = tables.table("fault", Fault.class);
 * </pre>
 */
public final class Tables {

    private final Map<String, Table<?>> byName = new LinkedHashMap<>();
    private final Deque<Runnable> rollback = new ArrayDeque<>();
    private boolean attempting;

    /** @param name also the prefix of its keys in a store, so it must not change */
    public <V> Table<V> table(String name, Class<V> type) {
        var table = new Table<>(name, type, this);
        if (byName.putIfAbsent(name, table) != null) {
            throw new IllegalArgumentException("there is a table named " + name + " already");
        }
        return table;
    }

    public Collection<Table<?>> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Makes all changes of this part of a step, or none if it throws. Parts may contain parts. */
    public void attempt(Runnable part) {
        boolean outermost = !attempting;
        int before = rollback.size();
        boolean done = false;
        attempting = true;
        try {
            part.run();
            done = true;
        } finally {
            while (!done && rollback.size() > before) {
                rollback.pop().run();
            }
            if (outermost) {
                attempting = false;
                rollback.clear();
            }
        }
    }

    @Override
    public String toString() {
        var text = new TreeMap<String, Object>();
        byName.forEach((name, table) -> text.put(name, table.rows()));
        return text.toString();
    }

    void onRollback(Runnable undo) {
        if (attempting) {
            rollback.push(undo);
        }
    }

    /**
     * Fills these tables with the rows of others that have the same names. Later changes of one do not show in the
     * other.
     */
    public void copyFrom(Tables others) {
        byName.forEach((name, table) -> {
            var other = others.byName.get(name);
            if (other != null) {
                other.rows().forEach(table::restore);
            }
        });
    }
}
