/**
 * Signs records on the topics that all agents may write to, verifies who published them, and decides whether to accept
 * them. Kafka does not record who wrote a record, so without signatures one agent could vote as every vantage point.
 */
@NullMarked
package io.evenkeel.events.signing;

import org.jspecify.annotations.NullMarked;
