/** The times and limits by which DECISION decides. */
@NullMarked
package io.evenkeel.core.decision.policy;

import org.jspecify.annotations.NullMarked;
