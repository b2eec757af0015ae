package io.evenkeel.writer.restore;

import java.time.Instant;
import java.util.List;

/** A complete snapshot. Its times are from the clock of the cluster that took it. */
public record Snapshot(String name, String uuid, Instant startedAt, Instant endedAt, List<String> indices) {}
