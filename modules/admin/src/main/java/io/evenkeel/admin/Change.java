package io.evenkeel.admin;

import java.time.Instant;

/** Something that happened in the fleet, or that a person did, in one line. */
public record Change(Instant at, String text) {}
