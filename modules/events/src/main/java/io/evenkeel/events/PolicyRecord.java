package io.evenkeel.events;

import io.evenkeel.core.action.Author;

/**
 * A part of a policy: the thresholds and limits that all rules use. A fleet of hundreds of clusters does not fit in one
 * record.
 *
 * @param revision hash of the whole content
 * @param part from 1
 * @param content of this part; all parts together are JSON
 * @param publishedBy never verified, because no policy passes through {@code serve}
 */
public record PolicyRecord(String revision, int part, int parts, String content, Author publishedBy) {}
