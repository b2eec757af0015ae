/** An Elasticsearch plugin for the lab, with the handler of {@code GET /} that its distribution lacks. */
@NullMarked
package io.evenkeel.lab.plugin;

import org.jspecify.annotations.NullMarked;
