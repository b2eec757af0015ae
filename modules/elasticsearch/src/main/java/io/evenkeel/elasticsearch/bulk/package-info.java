/** Builds bulk requests, and interprets the response to each write. No I/O. */
@NullMarked
package io.evenkeel.elasticsearch.bulk;

import org.jspecify.annotations.NullMarked;
