/**
 * Topics, keys and partitions, and the events that core does not need. Avro and its generated classes are used only in
 * this module.
 */
@NullMarked
package io.evenkeel.events;

import org.jspecify.annotations.NullMarked;
