/** The configuration of the DECISION application: services and their indices, delays, and safety limits. */
@NullMarked
package io.evenkeel.core.decision.policy;

import org.jspecify.annotations.NullMarked;
