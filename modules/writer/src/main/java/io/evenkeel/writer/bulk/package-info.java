/** Turns Kafka records into writes, and sends them to an inspected index. */
@NullMarked
package io.evenkeel.writer.bulk;

import org.jspecify.annotations.NullMarked;
