/**
 * The delivery rule: which notification a channel sends next, when it retries, and when its backup takes over. Start
 * reading at {@code ChannelQueue}.
 */
@NullMarked
package io.evenkeel.core.delivery;

import org.jspecify.annotations.NullMarked;
