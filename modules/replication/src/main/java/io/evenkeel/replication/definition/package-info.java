/** Copies mappings, settings, aliases, templates and pipelines, and creates, retires and expires the copies. */
@NullMarked
package io.evenkeel.replication.definition;

import org.jspecify.annotations.NullMarked;
