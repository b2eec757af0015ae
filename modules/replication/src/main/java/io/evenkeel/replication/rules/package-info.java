/** What replication stores, and what it decides. No I/O and no clock. */
@NullMarked
package io.evenkeel.replication.rules;

import org.jspecify.annotations.NullMarked;
