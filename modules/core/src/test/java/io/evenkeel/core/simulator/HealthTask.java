package io.evenkeel.core.simulator;

import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.PartitionHealth;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The memory of one owner of a {@link HealthPartition}. */
final class HealthTask {

    private final HealthPartition partition;
    private final PartitionHealth health;
    private final HealthPartition.Uncommitted work = new HealthPartition.Uncommitted();
    private long position;
    private boolean fenced;

    HealthTask(HealthPartition partition) {
        this.partition = partition;
        this.position = partition.committed();
        this.health = new PartitionHealth(_ -> partition.policy());
        partition.rows()
                .forEach((id, rows) -> health.cluster(id)
                        .tables()
                        .all()
                        .forEach(table -> rows.getOrDefault(table.name(), Map.of()).forEach(table::restore)));
        health.checkAll();
    }

    /** Processes all records up to the end of the log. */
    void readOn() {
        var log = partition.log();
        while (!fenced && position < log.end()) {
            var appendedAt = Instant.ofEpochMilli(log.appendedAt(position));
            apply(log.value(position++), appendedAt);
        }
    }

    private void apply(HealthInput input, Instant appendedAt) {
        health.apply(input, appendedAt).forEach(this::follow);
        boolean tick = input instanceof HealthInput.Ticked;
        if (tick || !work.outputs().isEmpty()) {
            commit();
        }
        if (tick && !fenced && health.isUpToDate()) {
            partition.reportProgress(health.now());
        }
    }

    private void follow(PartitionHealth.Change change) {
        change.error().ifPresent(error -> {
            throw error;
        });
        for (var table : change.cluster().tables().all()) {
            for (String key : table.takeChanges()) {
                work.rows()
                        .computeIfAbsent(change.cluster().id(), _ -> new HashMap<>())
                        .computeIfAbsent(table.name(), _ -> new HashMap<>())
                        .put(key, table.get(key));
            }
        }
        work.outputs().addAll(change.outputs());
    }

    void commit() {
        if (!fenced && !partition.commit(this, work, position)) {
            fenced = true;
        }
    }
}
