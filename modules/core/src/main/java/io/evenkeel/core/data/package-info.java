/**
 * Decides whether a cluster has the data to take over a service. Each index supplies {@link DataFact}s, and
 * {@link Strictness#judge} is the only rule that judges them. Start at {@link DataJudge}.
 *
 * <p>
 * The readings are stored as JSON, so a renamed record component loses its stored value.
 */
@NullMarked
package io.evenkeel.core.data;

import org.jspecify.annotations.NullMarked;
