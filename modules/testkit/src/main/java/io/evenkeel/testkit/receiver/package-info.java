/** A pager, a chat and a webhook on loopback, which keep what they receive. */
@NullMarked
package io.evenkeel.testkit.receiver;

import org.jspecify.annotations.NullMarked;
