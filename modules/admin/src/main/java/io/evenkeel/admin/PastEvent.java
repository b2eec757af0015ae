package io.evenkeel.admin;

import java.time.Instant;

/** @param at append time of its record */
public record PastEvent(Instant at, Object event) {}
