/**
 * Compares mappings, settings, aliases, templates, pipelines, scripts, users and roles of two clusters. It only reads.
 */
@NullMarked
package io.evenkeel.elasticsearch.definition;

import org.jspecify.annotations.NullMarked;
