/**
 * Reads and compares the mappings, settings, aliases, templates, pipelines, scripts, users and roles of two clusters.
 * It is read-only. Start at {@link DefinitionComparison} and {@link AccessComparison}. Replication shares
 * {@link IndexSettings} and {@link ReservedNames} with the comparison.
 */
@NullMarked
package io.evenkeel.elasticsearch.definition;

import org.jspecify.annotations.NullMarked;
