/**
 * Compares mappings, settings, aliases, templates, pipelines, scripts, users and roles of two clusters. It only reads.
 */
@NullMarked
package io.evenkeel.writer.definition;

import org.jspecify.annotations.NullMarked;
