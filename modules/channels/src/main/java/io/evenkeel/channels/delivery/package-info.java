/** Brings notifications from their topic to the channels: order, rate limits, retries, backup and receipts. */
@NullMarked
package io.evenkeel.channels.delivery;

import org.jspecify.annotations.NullMarked;
