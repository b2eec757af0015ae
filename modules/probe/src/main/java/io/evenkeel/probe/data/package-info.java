/** Compares the data of the two clusters of a service. */
@NullMarked
package io.evenkeel.probe.data;

import org.jspecify.annotations.NullMarked;
