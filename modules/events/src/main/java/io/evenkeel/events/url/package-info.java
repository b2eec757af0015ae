/** The rules for URLs, which all modules share. */
@NullMarked
package io.evenkeel.events.url;

import org.jspecify.annotations.NullMarked;
