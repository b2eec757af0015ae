/**
 * Delivers notifications from their topic to the channels, and publishes the receipts. The rule that it follows is in
 * {@code core.delivery}. Start reading at {@code Deliverer}.
 */
@NullMarked
package io.evenkeel.channels.delivery;

import org.jspecify.annotations.NullMarked;
